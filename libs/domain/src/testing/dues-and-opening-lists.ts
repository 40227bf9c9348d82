import { days, instant, later, type PersonId } from '@jointly/kernel';
import * as batches from '../accounts/dues-and-opening-lists';
import { secondTreasurer, treasurer } from './cast';
import type { Story } from './story';
import { idIn, morning, type Answer } from './world';

export const year2026 = {
  periodStartsAt: instant('2026-01-01T00:00:00Z'),
  periodEndsAt: instant('2027-01-01T00:00:00Z'),
};
export const lastYearEnd = instant('2025-12-31T00:00:00Z');

type OpeningLine = Omit<batches.BatchLine, 'itemId' | 'kind'> & {
  readonly kind: Exclude<batches.BatchLine['kind'], 'DUES' | 'JOINING_FEE'>;
};

/** Sends the commands of dues and opening lists for specs. Each method returns the answer, accepted or refused. */
export class Bookkeepers {
  /** The story's members as micro firms that joined last year. Specs change or add some. */
  payers: batches.DuesPayer[];
  private readonly inBook: { readonly book?: string };

  constructor(
    private readonly story: Pick<Story, 'world' | 'members'>,
    book?: string,
    private readonly people: readonly [PersonId, PersonId] = [treasurer, secondTreasurer],
  ) {
    this.inBook = book === undefined ? {} : { book };
    this.payers = story.members.map((id) => ({
      id,
      size: 'MICRO',
      kind: 'FIRM',
      clusterId: 'cluster_1',
      joinedAt: lastYearEnd,
    }));
  }

  /** What the API would send for these terms now. */
  run(given: Partial<batches.DuesTerms> & Pick<batches.DuesTerms, 'rates'>) {
    const terms = { title: 'Dues 2026', ...year2026, dueAt: later(morning, days(30)), ...given };
    return {
      ...terms,
      ...this.inBook,
      payers: [...this.payers],
    };
  }

  proposeDues(given: Parameters<Bookkeepers['run']>[0]): Answer {
    return this.story.world.ask(batches.ProposeDues, this.run(given), this.people[0]);
  }

  proposeOpening(...lines: OpeningLine[]): Answer {
    return this.story.world.ask(
      batches.ProposeOpeningList,
      { datedAt: lastYearEnd, lines, ...this.inBook },
      this.people[0],
    );
  }

  proposeReversal(batch: Answer, partyId?: string, by = this.people[0]): Answer {
    const reversal = { batchId: idIn(batch, 'batchId'), reason: 'A mistake.', ...(partyId && { partyId }) };
    return this.story.world.ask(batches.ReverseBatch, { ...reversal, ...this.inBook }, by);
  }

  approve(proposed: Answer, by = this.people[1]): Answer {
    const { partyId = '' } = proposed.events[0]!.data as { partyId?: string };
    const whose = /^(enterprise|supplier)_/.test(partyId) && { partyId };
    return this.story.world.ask(batches.ApproveBatch, { ...this.named(proposed), ...whose }, by);
  }

  reject(proposed: Answer): Answer {
    return this.story.world.ask(batches.RejectBatch, { ...this.named(proposed), reason: 'Too high.' }, this.people[1]);
  }

  private named({ events }: Answer) {
    const { batchId, reversalId } = events[0]!.data as { batchId: string; reversalId?: string };
    return { batchId, ...(reversalId && { reversalId }), ...this.inBook };
  }
}

/** The ids of the items that a batch's lines become. */
export const itemsOfBatch = ({ events }: Answer): string[] =>
  (events[0]!.data['lines'] as { itemId: string }[]).map(({ itemId }) => itemId);
