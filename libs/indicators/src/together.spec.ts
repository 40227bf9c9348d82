import { mapValues } from 'es-toolkit';
import type { Decimal } from '@jointly/kernel';
import { participation } from './participation/participation';
import type { ResultLine } from './results/line';
import { day, firm, fold, owes, purchase, shows } from './testing/facts';
import { targetsByObligations, targetsByResults, targetsByResultsBefore } from './together';

const asText = (figures: Record<string, Decimal | null>) => mapValues(figures, (figure) => figure?.toFixed() ?? null);

const line = (member: string | null, amounts: ResultLine['amounts']): ResultLine => ({
  action: purchase('bp1'),
  enterprise: member === null ? null : firm(member),
  at: day(1),
  amounts,
});

describe('The figures of several joint actions together', () => {
  test('count a member once, however many obligations it met', () => {
    const seed = [owes('abebe', 'seed'), owes('chala', 'more seed'), shows('abebe', 'seed')];
    const oil = [owes('abebe', 'oil'), shows('abebe', 'oil')].map((fact) => ({ ...fact, action: purchase('bp2') }));
    const figures = targetsByObligations(participation.view(fold(participation, [...seed, ...oil]), day(9)));
    expect(asText(figures)).toEqual({ TAKING_PART: '1', JOINT_ACTIONS: '2', KEPT: '66.7' });
  });

  test('give as the amount saved only the firmly measured savings, less the association’s own costs', () => {
    const lines = [
      line('abebe', { deeds: 1, costAlone: 100_000, costTogether: 90_000, due: 1, kept: 1 }),
      line('chala', { deeds: 1, softSaved: 50_000, due: 1 }),
      line(null, { borneByAssociation: 3_000 }),
    ];
    expect(asText(targetsByResults([lines], 'ETB'))).toEqual({ TAKING_PART: '2', SAVED: '70', KEPT: '50' });
  });

  test('are the same whether the results are added up at once, in groups or date by date', () => {
    const lines = ['abebe', 'chala', 'abebe', 'bekele'].map((member, index) => ({
      ...line(member, { deeds: 1, costAlone: 100 * index, due: 1, kept: index % 2 }),
      at: day(7 - 2 * index),
    }));
    const ends = [day(1), day(3), day(4), day(7)];
    expect(targetsByResults([lines.slice(0, 2), lines.slice(2)], 'ETB')).toEqual(targetsByResults([lines], 'ETB'));
    expect(targetsByResultsBefore(ends, lines, 'ETB')).toEqual(
      ends.map((end) => targetsByResults([lines.filter(({ at }) => at < end)], 'ETB')),
    );
  });

  test('give no percentage of kept commitments until a commitment is due', () => {
    expect(asText(targetsByResults([], 'ETB'))).toEqual({ TAKING_PART: '0', SAVED: '0', KEPT: null });
  });
});
