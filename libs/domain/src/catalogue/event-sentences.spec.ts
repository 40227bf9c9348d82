import { allEvents } from './catalogue';
import { describeEvent, eventSentences } from './event-sentences';
import { PurchaseStory } from '../testing';

const fieldsOf = (type: string): string[] =>
  Object.keys((allEvents.find((event) => event.type === type)!.schema as { properties?: object }).properties ?? {});

describe('the sentence that describes an event', () => {
  it.each(Object.entries(eventSentences))('%s names only fields that the event has', (type, sentence) => {
    const named = [...sentence.matchAll(/\{(\w+)\}/g)].map(([, field]) => field!);
    expect(fieldsOf(type)).toEqual(expect.arrayContaining(named));
  });

  it('says who did it and for whom', () => {
    const { events } = new PurchaseStory().commit();
    const committed = events.find(({ type }) => type === 'CommitmentMade')!;
    const names: Record<string, string> = {
      [committed.metadata.actor]: 'Frehiwot',
      [committed.metadata.onBehalfOf!]: 'Fana Oil',
    };
    expect(describeEvent(committed, (id) => names[id] ?? id)).toBe(
      'Fana Oil committed to 100 kg, for 1000 ETB each at most; Frehiwot for it.',
    );
  });

  it('tells a commitment that was replaced from one that was withdrawn', () => {
    const event = (type: string, command: string, commandId = 'one') =>
      ({ type, data: { enterpriseId: 'Fana Oil' }, metadata: { actor: 'system', command, commandId } }) as never;
    const says = (command: string, next?: never) => describeEvent(event('CommitmentWithdrawn', command), String, next);
    const replaced = 'Fana Oil replaced its commitment by a new one.';
    expect([says('MakeCommitment'), says('ConfirmWord', event('CommitmentMade', 'ConfirmWord'))]).toEqual([
      replaced,
      replaced,
    ]);
    expect(says('WithdrawFromPurchase', event('CommitmentMade', 'MakeCommitment', 'other'))).toBe(
      'Fana Oil withdrew its commitment.',
    );
  });

  it('says until when something is owed, and what it corrects', () => {
    const amount = { minor: -487_73, currency: 'ETB' };
    const posted = { type: 'ItemPosted', data: { kind: 'OBLIGATION', amount, undoes: 'charge_1' }, metadata: {} };
    expect(describeEvent(posted as never, String)).toMatch(
      /^-487\.73 ETB were booked as obligation, to correct charge_1;/,
    );
  });

  it('shows codes such as COST as ordinary words', () => {
    const says = (type: string, data: object) =>
      describeEvent(
        { type, data: { enterpriseId: 'Fana Oil', ...data }, metadata: { actor: 'system' } } as never,
        String,
      );
    expect(says('InvitationDeclined', { reason: 'COST' })).toBe('Fana Oil declined: cost.');
    expect(says('MarkLicenceDecided', { decision: 'GRANT' })).toBe('On the licence of Fana Oil it was decided: grant.');
  });

  it.each([
    ...['PurchasePart', 'Signature', 'Pledge', 'SalePromise'],
    ...['MarkApplication', 'RunPlace', 'ClusterReadiness'],
  ])('names the member of %sLapsed', (what) => {
    const lapsed = { type: `${what}Lapsed`, data: { enterpriseId: 'Fana Oil' }, metadata: { actor: 'system' } };
    expect(describeEvent(lapsed as never, String)).toContain('Fana Oil');
  });

  it('names the dues that were proposed, approved or taken back', () => {
    const data = { title: 'Dues 2026', dueAt: '2026-02-04', datedAt: '2026-01-05' };
    const says = (type: string) => describeEvent({ type, data, metadata: { actor: 'system' } } as never, String);
    for (const type of ['DuesProposed', 'BatchApproved', 'BatchReversalProposed', 'BatchReversed'])
      expect(says(type)).toContain('the dues “Dues 2026”');
  });

  it('falls back to the description of the event type', () => {
    const closed = { type: 'CommitmentsClosed', data: {}, metadata: { actor: 'system' } } as never;
    expect(describeEvent(closed, String)).toBe('The commitment deadline passed.');
  });
});
