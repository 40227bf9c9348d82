// Corrects the code of a supply agreement, through the agreement or one of its rounds. Rounds that are not ordered yet
// get the new code. An ordered round gets it only if the correction names it, since the supplier knows its number.
import { bookOf, codeInReference, CorrectEntry, roundRefusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import { orderRounds, wholeList } from '@jointly/read-models';
import { allOrNothing, type MutationHandler } from '../../core/commands/handler';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import { formerTexts } from './texts.fields';

type Correction = { readonly id: string; readonly code: string };

/** Finds what else gets the code. The answer is undefined if the code stays, or if the command will refuse the viewer. */
const findFollowers = defineQuery({
  waitsFor: [orderRounds],
  latest: true,
  async answer(viewer, { id, code }: Correction, models) {
    const [round] = await models.orderRounds.roundsById([id]);
    const [agreement] = await models.orderRounds.agreementsById([round?.agreementId ?? id]);
    if (!agreement || code === (round ? codeInReference(round.reference) : agreement.code)) return undefined;
    if (await refusalNow(CorrectEntry, { id }, viewer, models)) return undefined;
    const withSameCode = await models.orderRounds.agreementsWithCode(code, bookOf(id));
    const { entries: rounds } = await models.orderRounds.rounds(wholeList, { agreement: agreement.id });
    const unordered = rounds.filter(({ orderedAt, calledOffAt }) => !orderedAt && !calledOffAt);
    return {
      isTaken: withSameCode.some((holder) => holder.id !== agreement.id),
      ids: [agreement, ...unordered].map((follower) => follower.id).filter((followerId) => followerId !== id),
    };
  },
});

/** The named entry is corrected last, so that a repeat after a crash still finds the others. */
export const withCodeCorrected = (correctNamedEntry: MutationHandler): MutationHandler =>
  allOrNothing(async (work, data) => {
    const { code } = data as Correction;
    const followers = await work.ask(findFollowers, data as Correction);
    if (followers?.isTaken) throw new MalformedCommand([roundRefusal('AGREEMENT_CODE_TAKEN', { code })]);
    for (const id of followers?.ids ?? [])
      await work.send(CorrectEntry, { id, code, former: await work.ask(formerTexts, { id }) }, id);
    return correctNamedEntry(work, data);
  });
