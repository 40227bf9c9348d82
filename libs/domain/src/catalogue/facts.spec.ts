import { inputRefusals, LogRestored, type DomainEvent, type RecordedEvent } from '@jointly/kernel';
import type { EnterpriseEvent } from '../party-states/enterprise/events';
import { allAggregates, allCommands, allEvents } from './catalogue';
import { translateToFacts, factTable, UntranslatedEvent } from './facts';
import { evolveEnterprise, noEnterprise } from '../party-states/enterprise/state';
import { enterpriseStream } from '../framework/streams';
import { enterpriseRegistered, happened, memberAdmitted, press, testAssociation } from '../testing';

const stream = enterpriseStream(testAssociation, press);

describe('the facts derived from events', () => {
  it('are declared for every event type, even if there are none', () => {
    const types = [LogRestored, ...allEvents].map(({ type }) => type);
    expect(Object.keys(factTable).sort()).toEqual(types.sort());
  });

  it('record when a membership begins', () => {
    const membership = { fact: 'membership', enterprise: press, action: { kind: 'enterprise', id: press } };
    const ended = { type: 'MembershipEnded', data: { enterpriseId: press, reason: 'Moved away.' } };
    const factsFrom = (kind: string, event: DomainEvent) => {
      const { type, data } = enterpriseRegistered();
      const registered = happened(stream, 0, { type, data: { ...data, kind } }) as RecordedEvent<EnterpriseEvent>;
      const before = evolveEnterprise(noEnterprise, registered);
      const next = happened(stream, 1, event);
      return translateToFacts(before, next, evolveEnterprise(before, next as RecordedEvent<EnterpriseEvent>));
    };
    expect(factsFrom('FIRM', memberAdmitted())).toEqual([{ ...membership, active: true }]);
    expect(factsFrom('FIRM', ended)).toEqual([{ ...membership, active: false }]);
    // It counts through its own members.
    expect(factsFrom('CONSORTIUM', memberAdmitted())).toEqual([]);
    expect(translateToFacts(noEnterprise, happened(stream, 0, enterpriseRegistered()), undefined)).toEqual([]);
  });

  it('can’t be derived from an unknown event type, which throws an error', () => {
    expect(() => translateToFacts(undefined, happened(stream, 0, { type: 'Rumour', data: {} }), undefined)).toThrow(
      UntranslatedEvent,
    );
  });
});

describe('the catalogue of aggregates, commands and events', () => {
  it('has one aggregate per stream category', () => {
    const categories = allAggregates.map(({ category }) => category);
    expect(new Set(categories).size).toBe(categories.length);
  });

  it.each(allCommands.map(({ type, input }) => [type, input] as const))(
    '%s accepts no undeclared field',
    (_type, input) => {
      expect(inputRefusals(input, { absurd: 'x'.repeat(100_000) })).toContainEqual(
        expect.objectContaining({ code: 'INVALID_INPUT', field: 'absurd' }),
      );
    },
  );

  it('describes every event in a sentence', () => {
    for (const { description } of allEvents) expect(description).toMatch(/^[A-Z].*\.$/);
  });
});
