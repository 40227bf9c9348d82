import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { findings, type Finding, type FindingRule, type ProposalDocument } from '@jointly/read-models';
import { filterAsync } from '../../core/queries/filter-async';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { inspectOnce, isFull } from '../audit/inspect';
import { logEntriesAt } from '../audit/log-entries';
import { logEntry, permittedScope } from '../audit/log.queries';

export const mostInGroup = 200;

/** The findings within the viewer's permit, after the look is recorded. @throws Fault FORBIDDEN */
async function visibleTo(viewer: Viewer, models: ReadModels) {
  const scope = await inspectOnce(viewer, { at: 'HISTORY', view: 'FINDINGS' }, models);
  return { isAcrossActions: isFull(scope), all: await models.findings.all(scope) };
}

/** Pages have the same texts in the reader's language. */
const inWords = (rule: FindingRule) => {
  const t = translatorFor('en');
  return { definition: t(`findings.rule.${rule}`), innocentExplanation: t(`findings.innocent.${rule}`) };
};

/** @throws Fault FORBIDDEN */
export const findingsByRule = defineQuery({
  waitsFor: [findings.name],
  answer: async (viewer, _args: object, models) => {
    const { all, isAcrossActions } = await visibleTo(viewer, models);
    const groups = [...groupBy(all, ({ rule }) => rule).values()].map((found) => {
      const { rule } = found[0]!;
      return { rule, ...inWords(rule), count: found.length, findings: found.slice(0, mostInGroup) };
    });
    return { isAcrossActions, count: all.length, groups };
  },
});

/** @throws Fault FORBIDDEN */
export const findingById = defineQuery({
  waitsFor: [findings.name],
  answer: async (viewer, { id }: { readonly id: string }, models) =>
    (await visibleTo(viewer, models)).all.find((one) => one.id === id) ?? null,
});

/** False for people who can't answer findings, so that the command tells them that, and nothing else. */
export const isUnknownFinding = defineQuery({
  waitsFor: [findings.name],
  latest: true,
  answer: async (viewer, id: string, models) =>
    viewer.holds('COORDINATOR', 'TREASURER') && !(await models.findings.all()).some((one) => one.id === id),
});

/** The look was recorded when the finding was read. */
export const eventsOfFinding = defineQuery({
  waitsFor: logEntry.waitsFor,
  answer: (viewer, { sequences }: Pick<Finding, 'sequences'>, models) =>
    logEntriesAt(sequences, { association: viewer.association, scope: permittedScope(viewer), models }),
});

export type Waiting = Pick<ProposalDocument, 'kind' | 'since'> & { readonly purchaseId: string };

function isAbout({ kind, since, purchaseId }: Waiting, { rule, parts, sequences }: Finding): boolean {
  if (rule === 'SPLIT_PURCHASES') return sequences.includes(since);
  // The first part has the high baseline, and the second the price that it is compared with.
  return parts[0]!.actionId === purchaseId && (kind === 'AWARD' || sequences.includes(since));
}

/** A warning names other purchases, so it is only for people who see the totals of them all. */
export const warningsOn = defineQuery({
  waitsFor: [findings.name],
  answer: async (viewer, proposal: Waiting, models) => {
    if (viewer.permit && !viewer.hasOfficeAnywhere) return [];
    const seesTotals = async (id: string) => (await viewer.withRightsIn(id)).seesTotals;
    if (!(await seesTotals(proposal.purchaseId))) return [];
    const all = await viewer.once(findings, 'warnings', () => models.findings.beforeApproval());
    return filterAsync(
      all.filter((one) => isAbout(proposal, one)),
      async ({ parts }) => (await filterAsync(parts, ({ actionId }) => seesTotals(actionId))).length === parts.length,
    );
  },
});
