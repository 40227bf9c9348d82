// What all pages of an audit share: the viewer's permit, the header and the tabs.
import type { NameIn } from '@jointly/languages';
import type { ComponentChildren } from 'preact';
import { graphql, type ResultField } from '../../api/graphql';
import { PageHeader, Tabs } from '../../components';
import type { PageContent } from '../../frame';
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
}

export type AuditPage = (visit: AuditVisit, ...path: string[]) => Promise<PageContent | undefined>;

type Tab = NameIn<'audit.tabs'>;

/** The tabs after the overview, by the second part of their path. Only officers have the last. */
const tabs: readonly Tab[] = ['history', 'replay', 'savings', 'findings', 'export', 'report', 'auditors'];

interface Content {
  readonly title: string;
  readonly body: ComponentChildren;
  /** Buttons in the header. */
  readonly actions?: ComponentChildren;
  /** The tab that the page belongs to, if its path names none. */
  readonly tab?: Tab;
}

/** A page of the audit, below its header and tabs. */
export function inAuditFrame(visit: AuditVisit, { title, body, actions, tab }: Content): PageContent {
  const { t, linkTo, address } = visit;
  const shown = tabs.filter((one) => one !== 'auditors' || keepsBooks(visit));
  const current = tab ?? address.pathname.split('/')[3] ?? '';
  const all = [
    { href: linkTo('audit'), label: t('audit.tabs.overview'), isCurrent: current === '' },
    ...shown.map((one) => ({ href: linkTo('audit', one), label: t(`audit.tabs.${one}`), isCurrent: current === one })),
  ];
  return {
    title,
    body: (
      <>
        <PageHeader title={t('audit.title')} note={accessInWords(visit)} actions={actions} />
        <Tabs label={t('audit.title')} tabs={all} />
        {body}
      </>
    ),
  };
}

/** A page of the audit with parameters. Those without a value are left out. */
export function linkWith({ linkAs }: MemberVisit, path: string[], values: Record<string, string | undefined>): string {
  const given = Object.entries(values).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return `${linkAs(undefined, 'audit', ...path)}?${new URLSearchParams(given)}`;
}

function accessInWords({ t, format, access: { expiresAt } }: AuditVisit): string {
  return expiresAt ? t('audit.readOnly', { day: format.lastDay(expiresAt) }) : t('audit.forOfficers');
}
