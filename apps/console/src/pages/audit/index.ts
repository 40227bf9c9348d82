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

/** The pages by the part of their path after `/audit`. */
const pagesByPath: Readonly<Record<string, AuditPage>> = {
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

/**
 * The pages for auditors, which coordinators and treasurers can read too.
 * @param summaries for each kind of joint action, the function that loads the summary that the replay shows
 */
export function auditPages(summaries: SummaryLoaders): Page {
  return async (visit, part = '', ...path) => {
    const { auditAccess: access } = await visit.query(accessDocument);
    const page = Object.hasOwn(pagesByPath, part) ? pagesByPath[part] : undefined;
    if (!access || !page) return undefined;
    return page({ ...visit, access, summaries }, ...path);
  };
}
