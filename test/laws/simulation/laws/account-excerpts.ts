// Law 9. An export for a period has only an excerpt of each earlier account. Replaying a whole period is slow, so that
// is done for few periods. This law tries the excerpt for every moment at which an account changed.
import { groupBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { aggregateOf } from '@jointly/domain/testing';
import { kindOfAction } from '@jointly/indicators';
import type { RecordedEvent } from '@jointly/kernel';
import { requireSame, type Law } from './law';

export const accountExcerpts: Law = {
  title: 'Law 9, an excerpt of an account gives the same commitments and results',
  async check({ play: { world } }) {
    const accountEvents = world.log.filter(({ stream }) => stream.startsWith('account-'));
    for (const events of Object.values(groupBy(accountEvents, ({ stream }) => stream))) {
      let account = aggregateOf(events[0]!.stream).initial as domain.AccountState;
      for (const [time, period] of Object.entries(groupBy(events, ({ recordedAt }) => recordedAt))) {
        const whole = replay(account, period, world.timeZone);
        if (account.status === 'OPEN') {
          const obligationIds = whole.facts.map((fact) => 'obligation' in fact && fact.obligation);
          const namedIds = new Set(JSON.stringify([period.map(({ data }) => data), obligationIds]).match(/[\w-]+/g));
          const excerpt = domain.withoutGaps(domain.carriedAccount(account, namedIds));
          requireSame(`In ${period[0]!.stream} at ${time}`, replay(excerpt, period, world.timeZone).facts, whole.facts);
        }
        account = whole.account;
      }
    }
  },
};

/** Folds the events into the account, and lists what they say about the commitments and results of joint actions. */
function replay(start: domain.AccountState, events: readonly RecordedEvent[], timeZone: string) {
  let account = start;
  const facts = events.flatMap((event) => {
    const before = account;
    account = aggregateOf(event.stream).evolve(before, event) as domain.AccountState;
    const commitments = domain
      .translateToStoredFacts(before, event, account, timeZone)
      .filter((fact) => 'obligation' in fact && fact.fact !== 'otherDebt')
      // An id counts the event's facts, also those about dues, which the excerpt leaves out.
      .map((fact) => ({ ...fact, id: undefined }));
    const results = domain.translateToResultFacts(before, event, account);
    return [...commitments, ...results].filter(({ action }) => kindOfAction(action));
  });
  return { account, facts };
}
