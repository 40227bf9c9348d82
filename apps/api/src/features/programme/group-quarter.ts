// Computes the group's figures for one finished quarter, as every member may know them. Members are competitors, so
// joint actions that would reveal one member's part are left out. The figures are those known at the quarter's end.
// They never change, so nobody learns anything by subtracting two readings.
import { uniq } from 'es-toolkit';
import { addUpResults, type Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { sumMinor } from '@jointly/kernel';
import { facts } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { readClusterFinder, readRecordedSavings } from './recorded-savings';
import { keepShownActions, listParticipants, listSavings, type ActionSaving } from './saving-groups';

/**
 * Returns the proven savings (`saved`), the estimated ones (`softSaved`), the members that did something, and the share
 * of due commitments that were `kept`. Amounts are in minor units.
 * @param own the reader's firms, whose figures the reader knows and could subtract
 */
async function calculateQuarter(period: Period, own: readonly string[], models: ReadModels) {
  const { currency } = await requireAssociation(models);
  const findCluster = await readClusterFinder(period.until, models);
  const keepShown = (savings: readonly ActionSaving[]) => keepShownActions(savings, findCluster, own);
  const lines = await models.results.lines({}, { period, asOf: period.until, judgedAt: period.until });
  const shownIds = new Set(keepShown(listSavings(lines, currency, 'due')).map(({ actionId }) => actionId));
  const shownLines = lines.filter(({ action }) => shownIds.has(action.id));
  return {
    saved: sumMinor(keepShown(await readRecordedSavings(period, models))),
    softSaved: sumMinor(keepShown(await readRecordedSavings(period, models, 'softSaved'))),
    participants: uniq(listParticipants(await readRecordedSavings(period, models, 'deeds'))),
    kept: addUpResults(shownLines, currency).kept,
  };
}

export async function readGroupQuarter(period: Period, ownFirms: readonly string[], models: ReadModels) {
  // Each sum covers at least three members. That is safe for any reader with one firm, so these share a cached answer.
  const own = ownFirms.length > 1 ? ownFirms : [];
  const { asOf: lastEventAt } = await models.indicators.time();
  // Once an event follows the quarter, no further one can change it. A constant version then keeps the cached answer.
  const version = lastEventAt > period.until ? 'past' : undefined;
  const question = `groupQuarter ${period.from} ${own.join()}`;
  return models.cache.answer(facts.name, question, () => calculateQuarter(period, own, models), version);
}
