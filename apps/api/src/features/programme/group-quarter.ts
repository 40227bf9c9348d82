// What every member may know of a finished quarter. It never changes, so two readings differ by whole quarters.
import { uniq } from 'es-toolkit';
import { addUpResults, type Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { sumMinor } from '@jointly/kernel';
import { facts } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { readClusterFinder, readRecordedSavings } from './recorded-savings';
import { keepShownActions, listParticipants, listSavings, type ActionSaving } from './saving-groups';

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
  // Three members are enough for a reader with one firm, so all such readers share one answer.
  const own = ownFirms.length > 1 ? ownFirms : [];
  const { asOf: lastEventAt } = await models.indicators.time();
  const version = lastEventAt > period.until ? 'past' : undefined;
  const question = `groupQuarter ${period.from} ${own.join()}`;
  return models.cache.answer(facts.name, question, () => calculateQuarter(period, own, models), version);
}
