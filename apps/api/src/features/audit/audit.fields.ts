import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { once } from 'es-toolkit';
import { checkpointKey, formatNoteKey, shortCheckpoint, signedCheckpoint } from '@jointly/audit';
import { factsOfFigure } from '@jointly/indicators';
import { described, enumSchema, type EnterpriseId, type Instant } from '@jointly/kernel';
import { defineDocument, facts, history, historyEntryShape, type HistoryEntry } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { notFound } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { loadHistoryEntries } from './history';
import { inspect } from '../../core/rights/inspect';
import { underPermit } from './log-entry-shapes';
import { explainTrustAt } from './past-states';
import { findMoment, trustField, type WithTrust } from './replay.fields';

class HistoryArgs extends PageArgs {
  @Arg(ID, 'A joint action, an enterprise, a supplier, a person, an auditor, or a part of something.')
  id!: string;
}

const History = connectionType(historyEntryShape);

/** What happened to a thing or a person, the oldest first. @throws Fault FORBIDDEN */
export const historyEntries = defineField('Query', 'history', {
  description: `What happened to something or somebody, event by event, the oldest first. ${underPermit}`,
  type: History,
  args: HistoryArgs,
  cost: 600,
  isCounted: false,
  waitsFor: [history],
  async answer(viewer, args, models): Promise<Connection<HistoryEntry>> {
    // `inspect` records what an auditor looks at, and returns what the auditor's permit allows to see.
    const visibleScope = await inspect(viewer, { at: 'HISTORY', about: args.id }, models);
    const page = await models.history.about(args.id, pageRequest(args));
    // `since` is the number of an event in the log.
    const sequences = page.entries.map(({ since }) => since);
    return pageToConnection({ ...page, entries: await loadHistoryEntries(sequences, visibleScope, models) });
  },
});

const figureSchema = enumSchema('Figure', 'A calculated figure. docs/reference/indicators.md has the formulas.', {
  PARTICIPATION: 'Who takes part in joint actions, and how far.',
  SAVINGS: 'What acting together saved.',
  RELIABILITY: 'How well enterprises keep their commitments.',
});

class FigureArgs extends PageArgs {
  @Arg(figureSchema, 'Which of the indicators to trace back to its events.')
  figure!: keyof typeof factsOfFigure;

  @OptionalArg(ID, 'Of this enterprise alone. Absent for all of them together.')
  enterpriseId?: string | null;

  @OptionalArg(ID, 'Of this joint action alone. Absent for all of them.')
  actionId?: string | null;

  @OptionalArg(DateTime, 'What was recorded until then counts. Absent for now.')
  asOf?: Instant | null;
}

/** @throws Fault FORBIDDEN */
export const eventsOfFigure = defineField('Query', 'explanation', {
  description: `The events that a figure follows from, the oldest first. ${underPermit}`,
  type: History,
  args: FigureArgs,
  cost: 600,
  isCounted: false,
  waitsFor: [facts, history],
  async answer(viewer, args, models): Promise<Connection<HistoryEntry> & WithTrust> {
    const { figure, enterpriseId, actionId, asOf = null } = args;
    const visibleScope = await inspect(viewer, { at: 'FIGURES', about: actionId ?? enterpriseId }, models);
    const subject = {
      ...(enterpriseId && { enterprise: enterpriseId as EnterpriseId }),
      ...(actionId && { action: actionId }),
    };
    const page = await models.indicators.sources(factsOfFigure[figure], subject, pageRequest(args), asOf ?? undefined);
    const events = pageToConnection({ ...page, entries: await loadHistoryEntries(page.entries, visibleScope, models) });
    if (figure !== 'RELIABILITY' || !enterpriseId || actionId) return events;
    const log = { scope: visibleScope, models };
    return {
      ...events,
      loadTrust: once(async () => explainTrustAt(enterpriseId, await findMoment({ asOf }, log), log)),
    };
  },
});

export const trustOfExplanation = defineField(History, 'trust', {
  ...trustField,
  description:
    'For the `explanation` of one enterprise’s whole reliability: each commitment with its weights, as in `Replay.trust`. Null otherwise, and under a permit that hides earlier times or other joint actions.',
});

const checkpointShape = defineDocument('Checkpoint', 'A signed statement of what the association’s log holds now.', {
  size: described(Type.Integer(), 'How many events.'),
  note: described(
    Type.String(),
    'The signed checkpoint. With it, anybody can later prove these events, and that none was changed.',
  ),
  onPaper: described(Type.String(), 'A short form: the number of events and 32 characters.'),
  key: described(Type.String(), 'The public key that checkpoints are checked with.'),
});

/** A signed checkpoint of the association's log. @throws Fault FORBIDDEN */
export const checkpoint = defineField('Query', 'checkpoint', {
  description: `A signed checkpoint of the log, for somebody else to keep. ${underPermit}`,
  type: checkpointShape,
  cost: 500,
  waitsFor: [],
  async answer(viewer, _args, models) {
    await inspect(viewer, { at: 'CHECKPOINT' }, models);
    const { log } = models;
    // The events of each association are hashed in a Merkle tree of their own.
    const tree = log.trees().find(({ association }) => association === viewer.association);
    if (!tree) throw notFound('association');

    return {
      size: tree.size,
      note: signedCheckpoint(log, tree, models).note,
      onPaper: shortCheckpoint(tree),
      key: formatNoteKey(checkpointKey(log.identity.logId, models.signingKey)),
    };
  },
});
