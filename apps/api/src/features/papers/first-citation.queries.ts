// A hash is enough to cite a paper. It must not be enough to read one.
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
 * Whether a person without an office cited a paper that somebody else, acting for somebody else, had cited before. Then it
 * does not open there. A person who really has the same file loses nothing by that.
 */
export const isOfSomebodyElse = defineQuery({
  waitsFor: [history],
  latest: true,
  async answer({ association }, { sha256, eventId }: Citation, models): Promise<boolean> {
    const [[first], [citing]] = await Promise.all([
      models.history.mentions('PAPER', [sha256], 0, 1),
      models.history.mentions('EVENT', [eventId]),
    ]);
    if (!first || !citing) return true;
    const by = ({ sequence }: typeof first) => eventAt(sequence, models).event.metadata;
    const [owner, { actor, onBehalfOf }] = [by(first), by(citing)];
    const isOwn = actor === owner.actor || (onBehalfOf !== undefined && onBehalfOf === owner.onBehalfOf);
    if (isOwn || actor === systemActor) return false;
    const { grants } = (await models.load<ActiveAssociation>(associationStream(association))).state;
    return !holdsRole(grants, actor, offices, models.clock.now(), 'ANYWHERE');
  },
});
