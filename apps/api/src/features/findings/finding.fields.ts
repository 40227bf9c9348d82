// The queries for findings. A finding is an unusual pattern that a rule has found in the log, such as several purchases
// that together pass a limit. Officers and auditors read findings, and people who approve get some as warnings.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { described, groupBy, orThrow } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import {
  defineDocument,
  findingRuleSchema,
  findings,
  findingShape,
  hasId,
  proposalShape,
  warningShape,
  type Finding,
  type ProposalDocument,
} from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/query';
import type { Viewer } from '../../core/rights/viewer';
import { inspectOnce } from '../../core/rights/inspect';
import { listLateSequences } from '../../core/rights/late-entries';
import { loadLogEntries } from '../audit/log-entries';
import { logEntryShape } from '../audit/log-entry-shapes';
import { logEntry, permittedScope } from '../audit/log.fields';

const maxInGroup = 200;

/** Loads the findings that the viewer may see. An auditor's access is recorded first. @throws Fault FORBIDDEN */
async function loadVisibleFindings(viewer: Viewer, models: ReadModels) {
  const scope = await inspectOnce(viewer, { at: 'HISTORY', view: 'FINDINGS' }, models);
  const limits = { ...scope, lateSequences: new Set(listLateSequences(scope)) };
  return { isAcrossActions: !scope.actions, visibleFindings: await models.findings.all(limits) };
}

const whoMayRead =
  'For coordinators, treasurers, and auditors within their permit. Each look by an auditor is recorded.';

const groupShape = defineDocument('FindingGroup', 'The findings of one rule.', {
  rule: described(findingRuleSchema, 'The rule that found them.'),
  definition: described(Type.String(), 'What the rule looks for, with its thresholds, in English.'),
  innocentExplanation: described(Type.String(), 'How the pattern can come about without any fault, in English.'),
  count: described(Type.Integer(), 'The number of all its findings.'),
  findings: described(Type.Array(findingShape), `Its findings, the latest first, ${maxInGroup} at most.`),
});

const findingsShape = defineDocument('Findings', 'The unusual patterns in what the viewer may read of the log.', {
  isAcrossActions: described(
    Type.Boolean(),
    'False under a permit for some joint actions. Only patterns within those are then looked for.',
  ),
  count: described(Type.Integer(), 'The number of all findings. It is no score.'),
  groups: described(Type.Array(groupShape), 'One group for each rule that found something.'),
});

/** @throws Fault FORBIDDEN */
export const findingsByRule = defineField('Query', 'findings', {
  description: `Things to look at, grouped by rule. None is an accusation. ${whoMayRead}`,
  type: findingsShape,
  cost: 5_000,
  waitsFor: [findings],
  async answer(viewer, _args, models) {
    const { visibleFindings, isAcrossActions } = await loadVisibleFindings(viewer, models);
    // Pages have the same texts in the reader's language.
    const t = translatorFor('en');
    const groups = [...groupBy(visibleFindings, ({ rule }) => rule)].map(([rule, findingsOfRule]) => ({
      rule,
      definition: t(`findings.rule.${rule}`),
      innocentExplanation: t(`findings.innocent.${rule}`),
      count: findingsOfRule.length,
      findings: findingsOfRule.slice(0, maxInGroup),
    }));
    return { isAcrossActions, count: visibleFindings.length, groups };
  },
});

class FindingArgs {
  @Arg(ID, 'The finding, as `findings` lists it.')
  id!: string;
}

/** @throws Fault FORBIDDEN */
export const findingById = defineField('Query', 'finding', {
  description: `One thing to look at. Null if the rules do not find it any more, and it has no note. ${whoMayRead}`,
  type: findingShape,
  args: FindingArgs,
  cost: 2_000,
  waitsFor: [findings],
  async answer(viewer, { id }, models) {
    const { visibleFindings } = await loadVisibleFindings(viewer, models);
    return visibleFindings.find((finding) => hasId(finding, id)) ?? null;
  },
});

/**
 * Whether no finding has this id. Always false for people who can't answer findings: the command refuses them, and they
 * do not learn which findings exist.
 */
export const isUnknownFinding = defineQuery({
  waitsFor: [findings],
  latest: true,
  async answer(viewer, id: string, models) {
    if (!viewer.isCoordinatorOrTreasurer) return false;
    const allFindings = await models.findings.all();
    return !allFindings.some((finding) => hasId(finding, id));
  },
});

/** Loads the events behind a finding. An auditor's access was recorded already, when the finding itself was read. */
const eventsOfFinding = defineQuery({
  waitsFor: logEntry.waitsFor,
  answer: (viewer, { sequences }: Pick<Finding, 'sequences'>, models) =>
    loadLogEntries(sequences, { scope: permittedScope(viewer), models }),
});

type WaitingProposal = Pick<ProposalDocument, 'kind' | 'since'> & { readonly purchaseId: string };

/**
 * Whether a finding is a warning for this waiting proposal. `since` is the number of the proposal's event, and
 * `sequences` has the numbers of the events behind the finding.
 */
function isAbout({ kind, since, purchaseId }: WaitingProposal, { rule, parts, sequences }: Finding): boolean {
  const isProposalAmongEvents = sequences.includes(since);
  if (rule === 'SPLIT_PURCHASES') return isProposalAmongEvents;
  // Any other warning is about a baseline that is far above earlier prices. The finding's first part is that baseline.
  const highBaseline = orThrow(parts[0], 'the first part of a finding');
  if (highBaseline.actionId !== purchaseId) return false;
  return kind === 'AWARD' || isProposalAmongEvents;
}

/** Lists the warnings for a proposal. The viewer gets a warning only if they see the totals of each purchase in it. */
const warningsOn = defineQuery({
  waitsFor: [findings],
  async answer(viewer, proposal: WaitingProposal, models) {
    const isOnlyAuditor = viewer.permit && !viewer.hasOfficeAnywhere;
    if (isOnlyAuditor) return [];
    const seesTotals = async (id: string) => (await viewer.withRightsIn(id)).seesTotals;
    if (!(await seesTotals(proposal.purchaseId))) return [];
    const warnings = await viewer.once(findings, 'warnings', () => models.findings.beforeApproval());
    const warningsAboutProposal = warnings.filter((warning) => isAbout(proposal, warning));
    return filterAsync(warningsAboutProposal, async ({ parts }) => {
      const seesEachPart = await mapAsync(parts, ({ actionId }) => seesTotals(actionId));
      return seesEachPart.every(Boolean);
    });
  },
});

export const findingEvents = defineField(findingShape, 'events', {
  description: 'The events that it follows from, the oldest first, 51 at most.',
  type: [logEntryShape],
  cost: 5_000,
  resolve: ({ sequences }: Finding, { ask }): Promise<object[]> => ask(eventsOfFinding, { sequences }),
});

export const proposalWarnings = defineField(proposalShape, 'warnings', {
  description:
    'For a waiting award or baseline: purchases that together pass a limit, and a baseline far above earlier prices. Show them to the person who decides. Empty unless the viewer sees the totals of all purchases concerned.',
  type: [warningShape],
  cost: 100,
  async resolve({ kind, since, status, purchaseId }: ProposalDocument, { ask }): Promise<object[]> {
    if (status !== 'OPEN' || !purchaseId) return [];
    const canHaveWarnings = kind === 'AWARD' || kind === 'BASELINE';
    if (!canHaveWarnings) return [];
    return ask(warningsOn, { kind, since, purchaseId });
  },
});
