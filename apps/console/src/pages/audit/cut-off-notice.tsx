// Tells an auditor on the page of a machine, consortium or mark which day it shows, and whether late entries count.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { findAuditedPeriod } from '../../components/shell/sections';
import type { Page } from '../../page';
import { lastMomentBefore } from '../../texts/moments';
import type { MemberVisit } from '../../visit';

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
