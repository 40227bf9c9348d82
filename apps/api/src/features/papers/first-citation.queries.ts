// Anybody who knows a paper's hash can cite it as evidence. That must not let them read another person's paper.
import { associationStream, holdsRole, offices, type ActiveAssociation } from '@jointly/domain';
import { systemActor } from '@jointly/kernel';
import { history } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';

interface Citation {
  readonly sha256: string;
  /** The event that cites it. */
  readonly eventId: string;
}

/**
 * Whether an event cites a paper that belongs to others, so that the paper must not open from this event. A paper
 * belongs to the person who cited it first, and to the member for which that person acted. Officers and the system may
 * cite any paper.
 */
export const isPaperOfOthers = defineQuery({
  waitsFor: [history],
  latest: true,
  async answer({ association }, { sha256, eventId }: Citation, models): Promise<boolean> {
    const [[first], [citing]] = await Promise.all([
      models.history.mentions('PAPER', [sha256], 0, 1),
      models.history.mentions('EVENT', [eventId]),
    ]);
    // Without both events it is unknown whose paper it is, so it stays closed.
    if (!first || !citing) return true;
    const metadataAt = ({ sequence }: typeof first) => eventAt(sequence, models).event.metadata;
    const [original, { actor, onBehalfOf }] = [metadataAt(first), metadataAt(citing)];
    const isSameCiter = actor === original.actor || (onBehalfOf !== undefined && onBehalfOf === original.onBehalfOf);
    if (isSameCiter || actor === systemActor) return false;
    const { grants } = (await models.load<ActiveAssociation>(associationStream(association))).state;
    return !holdsRole(grants, actor, offices, models.clock.now(), 'ANYWHERE');
  },
});
