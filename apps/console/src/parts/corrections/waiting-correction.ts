// A correction begins with the values that count. If an earlier correction still waits for approval, the new one lacks
// its changes, and only one of the two can take effect. So the person is told what waits before the new one is saved.
import { partition } from 'es-toolkit';
import { graphql, type ResultRow } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';
import { isStaff, type Visit } from '../../visit';
import { changeFields, combineChanges, getLabel, valuesInWords, type Change } from '../approvals/change-words';
import { isIdWithProposals } from '../approvals/own-entries.query';

const waitingDocument = graphql(`
  query WaitingCorrections($about: ID) {
    proposals(statuses: [OPEN], about: $about) {
      id
      mutation
      recordId
      enterprise {
        id
      }
    }
  }
`);

const changesDocument = graphql(
  `
    query WaitingCorrection($id: ID!) {
      node(id: $id) {
        __typename
        ... on Proposal {
          ...ChangeFields
        }
      }
    }
  `,
  [changeFields],
);

const isCorrection = (form: FormData): boolean =>
  form.has('corrects') || form.has('recordedFigure') || readText(form, 'do').startsWith('correct');

function isAboutSameRecord(form: FormData, proposal: ResultRow<typeof waitingDocument, 'proposals'>): boolean {
  const { mutation, recordId, enterprise } = proposal;
  if (mutation !== form.get('do')) return false;
  if (form.has('corrects')) return recordId === form.get('corrects');
  const sentRecordId = ['lotId', 'costId', 'grantId', 'bookingId', 'runId'].map((name) => form.get(name)).find(Boolean);
  if (sentRecordId) return recordId === sentRecordId;
  return !form.has('enterpriseId') || enterprise?.id === form.get('enterpriseId');
}

const mostChanges = 10;

/** Puts the proposed values into words. Those that replace another value come first. */
export function describeChanges(visit: Visit, changes: readonly Change[]): string {
  const described = combineChanges(visit, changes).map((change) => ({
    label: getLabel(visit, change),
    before: valuesInWords(visit, change.field, change.before),
    value: valuesInWords(visit, change.field, change.after),
  }));
  const parts = partition(described, ({ before, value }) => before !== '' && before !== value)
    .flat()
    .filter(({ before, value }) => value !== '' && value !== before)
    .map(({ label, value }) => visit.t('change.line', { label, value }));
  return parts.slice(0, mostChanges).join('; ') + (parts.length > mostChanges ? '; …' : '');
}

export const askAboutWaitingCorrection: Ask = async (form, visit) => {
  const about = visit.address.pathname.split('/').findLast(isIdWithProposals);
  if (!about || !isCorrection(form) || !isStaff(visit)) return [];
  const { proposals } = await visit.query(waitingDocument, { about });
  const waiting = proposals?.find((proposal) => isAboutSameRecord(form, proposal));
  if (!waiting) return [];
  const { node } = await visit.query(changesDocument, { id: waiting.id });
  const changes = node?.__typename === 'Proposal' && node.changes && describeChanges(visit, node.changes);
  return [question('CORRECTION_WAITS', waiting.id, { changes: changes || '…' })];
};
