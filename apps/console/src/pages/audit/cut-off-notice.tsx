// Tells an auditor on the page of a machine, consortium or mark which day it shows, and whether late entries count.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { findAuditedPeriod } from '../../components/shell/sections';
import type { Page } from '../../page';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit, type MemberVisit } from '../../visit';
import type { Access } from './frame';

const document = graphql(`
  query LateEntriesShown {
    auditAccess {
      coversLateEntries
      incompleteActionIds
    }
  }
`);

async function loadNotice({ t, format, linkTo, query }: MemberVisit, id: string, end: string) {
  const { auditAccess: access } = await query(document);
  const isIncomplete = access?.incompleteActionIds.includes(id);
  const hasLateEntries = access?.coversLateEntries && !isIncomplete;
  return (
    <Notice>
      {t('audit.cutOff.day', { day: format.dayAndYear(lastMomentBefore(end)) })}{' '}
      {t(hasLateEntries ? 'audit.cutOff.withLateEntries' : 'audit.cutOff.withoutLateEntries')}{' '}
      {isIncomplete && <a href={linkTo('audit', 'savings', id)}>{t('audit.cutOff.trace')}</a>}
    </Notice>
  );
}

export const withCutOffNotice =
  (page: Page): Page =>
  async (visit, ...path) => {
    const content = await page(visit, ...path);
    const [id] = path;
    const period = findAuditedPeriod(visit);
    if (!content || !id || !period) return content;
    return { ...content, body: [await loadNotice(visit, id, period.end), content.body] };
  };

/** Says what the trace of a saving counts under a permit for a period. */
export function TraceNotice({ access: { start, end, coversLateEntries } }: { readonly access: Access }) {
  const { t } = useVisit();
  if (!start && !end) return null;
  return (
    <Notice>
      {t('audit.savings.whole')}{' '}
      {end && t(coversLateEntries ? 'audit.cutOff.withLateEntries' : 'audit.savings.withoutLateEntries')}
    </Notice>
  );
}
