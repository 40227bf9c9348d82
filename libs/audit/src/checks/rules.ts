// Folds the log, and checks the rights of its actors, the invariants and the figures that a server showed.
// `metadata.authority` of an event lists the other streams that its command read, each with the revision that it saw.
import {
  associationStream,
  translateToStoredFacts,
  translateToResultFacts,
  type ActiveAssociation,
} from '@jointly/domain';
import { getOrAdd, type AssociationId, type RecordedEvent, type StreamId } from '@jointly/kernel';
import { canCompare, hashFigure, Figures, toHashedForm, type ShownFigure } from '../figures/figures';
import { rejectsUnknownPaper } from '../exports/votes';
import { History } from '../history';
import { Causes } from './causes';
import { fault, harmless, type Check, type Remark } from './check';
import { erasureRemarks } from './erasure';
import { invariants } from './invariants';
import { suggestionRemarks } from './suggestions';
import { lenderRecordRemarks } from './lender-records';
import { recordedAsApproved } from './recorded-actions';
import { repaymentRemarks } from './repayments';
import { Rights } from './rights';

/**
 * Checks that everybody was allowed to do what they did, by the rules of the command at that time; that each event is
 * possible after those before it; and that money adds up.
 * @param hasServerFigures whether the log comes with figures that a server showed; they are then computed again
 */
export function rules(hasServerFigures: boolean): Check {
  const history = new History();
  const allInvariants = invariants();
  const checkRecordedAction = recordedAsApproved(history);
  const rights = new Rights(history);
  const causes = new Causes();
  const figures = new Map<AssociationId, Figures>();
  /** The consortia that have hidden votes, each with its association. */
  const withHiddenVotes = new Map<StreamId, AssociationId>();
  const check: Check = (entry) => {
    // `rights.take` only collects a command's events. The command is judged here once an entry no longer belongs to it.
    const remarks: Remark[] = rights.judgeBefore(entry);
    const { association, stream } = entry.place;
    // An event is not admitted if it or an earlier event of its stream is hidden or missing.
    if (!history.admit(entry)) {
      if (history.isHidden(stream)) causes.noteGap(association);
      else withHiddenVotes.set(stream, association);
      if (entry.isVote && history.isHidden(stream)) remarks.push(fault('it is hidden as a vote, but no vote was open'));
      if (entry.event) rights.noteUnchecked(entry.sequence, entry.event);
      return remarks;
    }
    try {
      const currentEvent = history.upcast(entry.event);
      const rejectsVote = withHiddenVotes.has(stream) && rejectsUnknownPaper(currentEvent, history.at(stream).state);
      if (rejectsVote) rights.noteUnchecked(entry.sequence, currentEvent);
      else rights.take(entry.sequence, currentEvent);
      remarks.push(...readOrderFaults(currentEvent, history), ...causes.check(currentEvent));
      remarks.push(...lenderRecordRemarks(currentEvent, history), ...checkRecordedAction(currentEvent));
      remarks.push(...repaymentRemarks(currentEvent, history), ...suggestionRemarks(currentEvent, history));
      remarks.push(...erasureRemarks(currentEvent, history));
      const { before, after } = history.add(currentEvent);
      if (hasServerFigures) {
        const associationFigures = getOrAdd(figures, association, () => new Figures());
        const indicatorFacts = translateToStoredFacts(before, currentEvent, after, history.timeZoneOf(currentEvent));
        const resultFacts = translateToResultFacts(before, currentEvent, after);
        associationFigures.take(currentEvent, indicatorFacts, resultFacts);
      }
      for (const [ruleText, findViolations] of allInvariants)
        for (const violation of findViolations(currentEvent as never, after as never))
          remarks.push(fault(`${violation}, but ${ruleText}`));
    } catch (error) {
      history.hide(stream);
      remarks.push(fault(`it is impossible after the events before it: ${(error as Error).message}`));
    }
    return remarks;
  };
  check.atEnd = () => rights.finish();
  check.shown = (shownFigure) => {
    const { association, figure, formula } = shownFigure;
    if (!canCompare(shownFigure))
      return [harmless(`version ${formula} of the formula of ${figure} was used, which this build can’t compare`)];
    if (figure === 'results' && [...withHiddenVotes.values()].includes(association))
      return [harmless('the results by joint action can’t be compared, since they count who voted')];
    return compareWithLog(shownFigure, figures.get(association), history);
  };
  return check;
}

/** Computes a figure from the log, and compares its hash with that of the figure that the server showed. */
function compareWithLog(shownFigure: ShownFigure, figures: Figures | undefined, history: History): Remark[] {
  const { association, figure, formula, digest } = shownFigure;
  const stream = associationStream(association);
  if (history.isHidden(stream)) return [];
  const { rules: associationRules } = history.at(stream).state as Partial<ActiveAssociation>;
  const resultsVersion = figure === 'results' ? formula : undefined;
  const figuresFromLog: Record<string, unknown> | undefined =
    associationRules && figures?.all(associationRules, resultsVersion);
  const valueFromLog = figuresFromLog?.[figure] ?? null;
  const expectedDigest = hashFigure(toHashedForm(figure, valueFromLog));
  return digest === expectedDigest ? [] : [fault(`the server showed ${figure} that do not follow from the log`)];
}

/** Checks that every revision which the event's command read comes before the event in the log. */
function readOrderFaults({ metadata, association }: RecordedEvent, history: History): Remark[] {
  return metadata.authority.flatMap(({ stream, revision }) => {
    // Only events of the same association are checked in the order in which they were recorded.
    const isOfSameAssociation = stream.includes(`-${association}.`);
    if (history.isHidden(stream) || !isOfSameAssociation) return [];
    const latestRevision = history.at(stream).revision;
    return revision > latestRevision ? [fault(`it relies on event ${revision} of ${stream}, which comes later`)] : [];
  });
}
