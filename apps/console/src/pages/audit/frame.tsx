// What all pages of an audit share: the viewer's permit, the header and the tabs.
import { ifSet } from '@jointly/kernel';
import type { NameIn } from '@jointly/languages';
import type { ComponentChildren } from 'preact';
import { graphql, type ResultField } from '../../api/graphql';
import { PageHeader, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import type { SummaryLoaders } from '../../parts/joint-actions/summary';
import { keepsBooks, type MemberVisit } from '../../visit';

export const accessDocument = graphql(`
  query AuditAccess {
    auditAccess {
      isFull
      isRecorded
      start
      end
      coversLateEntries
      actionCount
      expiresAt
    }
  }
`);

/** The part of the log that the viewer may read. */
export type Access = ResultField<typeof accessDocument, 'auditAccess'>;

/** A request by somebody who may read the log, or a part of it. */
export interface AuditVisit extends MemberVisit {
  readonly access: Access;
  readonly summaries: SummaryLoaders;
}

export type AuditPage = (visit: AuditVisit, ...path: string[]) => PageContent | Promise<PageContent | undefined>;

type Tab = NameIn<'audit.tabs'>;

/** The tabs in their order. Except for the overview, each is at `/audit/<tab>`. Only officers see `auditors`. */
const tabs: readonly Tab[] = [
  'overview',
  'review',
  'findings',
  'savings',
  'history',
  'recompute',
  'replay',
  'export',
  'report',
  'auditors',
];

/**
 * Whether the viewer's permit covers a tab. `actionCount` is set if the permit is limited to some joint actions. Such a
 * permit doesn't cover the tabs that show the association's books.
 */
export function isOpenTo({ actionCount }: Access, tab: Tab): boolean {
  const coversAllActions = !actionCount;
  const showsBooks = tab === 'review' || tab === 'recompute';
  return coversAllActions || !showsBooks;
}

interface Header {
  readonly tab: Tab;
  /** The title of the page. The default is the name of its tab. */
  readonly title?: string;
  readonly actions?: ComponentChildren;
}

/** Puts the content of a page below the audit's header and tabs. */
export function inAuditFrame(
  visit: AuditVisit,
  { tab, title, actions }: Header,
  content: ComponentChildren,
): PageContent {
  const { t, format, linkTo, access } = visit;
  const note = access.expiresAt
    ? t('audit.readOnly', { day: format.lastDay(access.expiresAt) })
    : t('audit.forOfficers');
  const shownTabs = tabs
    .filter((name) => (name === 'auditors' ? keepsBooks(visit) : isOpenTo(access, name)))
    .map((name) => ({
      href: name === 'overview' ? linkTo('audit') : linkTo('audit', name),
      label: t(`audit.tabs.${name}`),
      isCurrent: name === tab,
    }));
  return {
    title: title ?? t(`audit.tabs.${tab}`),
    body: (
      <>
        <PageHeader title={t('audit.title')} note={note} actions={actions} />
        <Tabs label={t('audit.title')} tabs={shownTabs} />
        {content}
      </>
    ),
  };
}

/** Builds the address of an audit page with query parameters. Parameters without a value are left out. */
export function linkWith({ linkAs }: MemberVisit, path: string[], values: Record<string, string | undefined>): string {
  const parameters = new URLSearchParams(ifSet(values) as Record<string, string>);
  const noFirm = undefined;
  return `${linkAs(noFirm, 'audit', ...path)}?${parameters}`;
}
