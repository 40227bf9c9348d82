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

/** After the overview, each is also the second part of its path. Only officers have the last. */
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

/** A permit that names joint actions opens no books. */
export const isOpenTo = ({ actionCount }: Access, tab: Tab): boolean =>
  !actionCount || (tab !== 'review' && tab !== 'recompute');

interface Header {
  readonly tab: Tab;
  /** Without it, the page has the name of its tab. */
  readonly title?: string;
  readonly actions?: ComponentChildren;
}

/** A page of the audit, below its header and tabs. */
export function inAuditFrame(
  visit: AuditVisit,
  { tab, title, actions }: Header,
  content: ComponentChildren,
): PageContent {
  const { t, format, linkTo, access } = visit;
  const note = access.expiresAt
    ? t('audit.readOnly', { day: format.lastDay(access.expiresAt) })
    : t('audit.forOfficers');
  const shown = tabs
    .filter((one) => (one === 'auditors' ? keepsBooks(visit) : isOpenTo(access, one)))
    .map((one) => ({
      href: one === 'overview' ? linkTo('audit') : linkTo('audit', one),
      label: t(`audit.tabs.${one}`),
      isCurrent: one === tab,
    }));
  return {
    title: title ?? t(`audit.tabs.${tab}`),
    body: (
      <>
        <PageHeader title={t('audit.title')} note={note} actions={actions} />
        <Tabs label={t('audit.title')} tabs={shown} />
        {content}
      </>
    ),
  };
}

/** A page of the audit with parameters. Those without a value are left out. */
export const linkWith = ({ linkAs }: MemberVisit, path: string[], values: Record<string, string | undefined>): string =>
  `${linkAs(undefined, 'audit', ...path)}?${new URLSearchParams(ifSet(values) as Record<string, string>)}`;
