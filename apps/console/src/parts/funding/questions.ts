// Asks before a grant is recorded twice, and before it replaces one that waits.
import { createHash } from 'node:crypto';
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { listAttached } from '../../forms/kept-values';
import { question } from '../../forms/questions';
import { loadOwnWaiting, readWaitingField, type WaitingEntry } from '../corrections/own-waiting';
import { askAboutRepeated, hasFigure } from '../corrections/repeated';
import { describeChanges } from '../corrections/waiting-correction';
import { isNearlySame } from '../joint-actions/second-action';

const grantFields = graphql(`
  fragment RecordedGrants on Funding {
    outcome
    grants {
      grantor
      amount {
        amount
        currency
      }
    }
  }
`);

const document = graphql(
  `
    query GrantsOfAction($id: ID!) {
      node(id: $id) {
        ... on Campaign {
          fundings {
            ...RecordedGrants
          }
        }
        ... on SharedAsset {
          fundings {
            ...RecordedGrants
          }
        }
        ... on Consortium {
          fundings {
            ...RecordedGrants
          }
        }
      }
    }
  `,
  [grantFields],
);

export const askAboutSecondGrant: Ask = async (form, visit) => {
  const id = readText(form, 'actionId');
  const action = id ? (await visit.query(document, { id })).node : null;
  const fundings = action && 'fundings' in action ? action.fundings : [];
  // The grants of an attempt that failed are recorded again for the next one.
  const grants = fundings
    .filter(({ outcome }) => !outcome || outcome === 'REACHED')
    .flatMap((funding) => funding.grants);
  const sameGrants = grants.filter(
    ({ grantor, amount }) =>
      isNearlySame(grantor ?? '', readText(form, 'grantor')) && hasFigure(form, visit, 'amount.amount', amount.amount),
  );
  const [first] = sameGrants;
  return first ? askAboutRepeated(sameGrants.length, first.grantor, visit.format.money(first.amount)) : [];
};

/** The hash of the form's paper. It is empty for several photos, which only the API joins into one paper. */
async function hashPaper(form: FormData): Promise<string> {
  const [file, ...furtherFiles] = listAttached(form, 'evidence');
  if (!file || furtherFiles.length > 0) return readText(form, 'evidence.sha256');
  return createHash('sha256')
    .update(await file.bytes())
    .digest('hex');
}

/** Foresees the rule of `addLateGrant`: the same account, or else the same name and paper. */
function isReplaced(waiting: WaitingEntry, form: FormData, paperHash: string): boolean {
  const waitingAccount = readWaitingField(waiting, 'grantorId');
  const account = readText(form, 'grantorId');
  if (waitingAccount && account) return waitingAccount === account;
  const hasSameName =
    readWaitingField(waiting, 'grantor').toLowerCase() === readText(form, 'grantor').trim().toLowerCase();
  return hasSameName && waiting.evidence?.sha256 === paperHash;
}

export const askAboutWaitingGrant: Ask = async (form, visit) => {
  const grants = await loadOwnWaiting(form, visit, 'actionId');
  const paperHash = await hashPaper(form);
  const replaced = grants.find((grant) => isReplaced(grant, form, paperHash));
  const waiting =
    replaced ?? grants.find((grant) => isNearlySame(readWaitingField(grant, 'grantor'), readText(form, 'grantor')));
  if (!waiting) return [];
  const code = replaced ? 'REPLACES_GRANT' : 'REPEATED_GRANT';
  const changes = waiting.changes?.filter(({ field }) => field === 'grantor' || field === 'amount') ?? [];
  return [question(code, `${code}:${waiting.id}`, { changes: describeChanges(visit, changes) })];
};
