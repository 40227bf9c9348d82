import type { Page } from '../../page';
import type { SummaryLoaders } from '../../parts/joint-actions/summary';
import { auditors } from './auditors';
import { entryPage } from './entry';
import { logExport } from './export';
import { findings } from './findings';
import { accessDocument, type AuditPage } from './frame';
import { history } from './history';
import { overview } from './overview';
import { recompute } from './recompute';
import { replay } from './replay';
import { report } from './report';
import { review } from './review';
import { savings } from './savings';

/** By the second part of their path. */
const parts: Readonly<Record<string, AuditPage>> = {
  '': overview,
  history,
  entries: entryPage,
  recompute,
  replay,
  savings,
  findings,
  export: logExport,
  report,
  review,
  auditors,
};

/** The pages for auditors, which coordinators and treasurers can read too. */
export const auditPages =
  (summaries: SummaryLoaders): Page =>
  async (visit, part = '', ...path) => {
    const { auditAccess: access } = await visit.query(accessDocument);
    return access && Object.hasOwn(parts, part) ? parts[part]!({ ...visit, access, summaries }, ...path) : undefined;
  };
