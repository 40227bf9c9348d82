// What gives a page its order: header, tabs, cards and columns.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { useMemberVisit, useVisit, type BookOwner } from '../visit';
import { classes, Icon } from './icon';
import { PageMenuSlot } from './menu/menu';

export interface WithChildren {
  readonly children?: ComponentChildren;
}

interface PageHeaderProps extends WithChildren {
  readonly back?: readonly [href: string, name: string] | undefined;
  readonly title: ComponentChildren;
  /** One line below the title. */
  readonly note?: ComponentChildren;
  readonly badge?: ComponentChildren;
  /** Buttons, of which at most one is `primary`. */
  readonly actions?: ComponentChildren;
}

/**
 * Lets a wrapper add content, such as its edits, `below` a page's heading. Only the `PageHeader` with
 * the same `title` shows it.
 */
export const TitleExtras = createContext<Partial<Record<'title' | 'below', ComponentChildren>>>({});

function TitleExtra({ title }: Pick<PageHeaderProps, 'title'>) {
  const extras = useContext(TitleExtras);
  return <>{extras.title === title && extras.below}</>;
}

/** The consortium whose money a page shows. */
export const BookShown = createContext<Pick<BookOwner, 'id' | 'title'> | undefined>(undefined);

/** Names the consortium on the pages of its joint actions and of its money. */
function WhoseBook() {
  const visit = useMemberVisit();
  const book = useContext(BookShown) ?? visit?.book;
  if (!book) return null;
  const { id, title } = book;
  return (
    <p>
      <a href={visit.linkTo('consortia', id)}>{visit.t('book.of', { name: title })}</a>
    </p>
  );
}

const BackLink = ({ to: [href, name] }: { readonly to: NonNullable<PageHeaderProps['back']> }) => (
  <a class="back" href={href}>
    <Icon name="back" />
    {name}
  </a>
);

/** Lets a wrapper put content, such as notices, between a page's header and its body. */
export const BelowHeader = createContext<ComponentChildren>(null);

/** Lets a wrapper add entries to the menu of each page that has tabs. */
export const MenuOfTabs = createContext<ComponentChildren>(null);

export const PageHeader = ({ back, title, note, badge, actions, children }: PageHeaderProps) => (
  <>
    <header class="head">
      <div>
        {back && <BackLink to={back} />}
        <div class="row">
          <h1>{title}</h1>
          {badge}
        </div>
        {note && <p>{note}</p>}
        <WhoseBook />
        <TitleExtra title={title} />
        {children}
      </div>
      {actions && <div class="actions">{actions}</div>}
      <PageMenuSlot />
    </header>
    {useContext(BelowHeader)}
  </>
);

/** A button that unfolds a choice, such as of a year or a format. Steps go into the "⋯" menu. */
export const Menu = ({ label, children }: WithChildren & { readonly label: string }) => (
  <details class="menu">
    <summary class="btn">
      {label}
      <Icon name="unfold" />
    </summary>
    <div class="sheet">{children}</div>
  </details>
);

/** A list in which entries that do not apply can stand as `false`. */
export type Some<Entry> = readonly (Entry | false | null | undefined | '')[];
/** The entries that apply. */
export const present = <Entry,>(entries: Some<Entry>): Entry[] => entries.filter(Boolean) as Entry[];

const Count = ({ of }: { readonly of: number }) => <span class="count">{useVisit().format.number(of)}</span>;

interface Tab {
  readonly href: string;
  readonly label: string;
  readonly count?: number | null | undefined;
  /** Without it, the current tab is the one with the path of this page. */
  readonly isCurrent?: boolean;
}

/** Links to the parts of one subject. Each part is a page of its own. */
export function Tabs({ label, tabs }: { readonly label: string; readonly tabs: Some<Tab> }) {
  const { address } = useVisit();
  const isHere = ({ href, isCurrent }: Tab) => isCurrent ?? new URL(href, address).pathname === address.pathname;
  return (
    <nav class="tabs" aria-label={label}>
      {useContext(MenuOfTabs)}
      {present(tabs).map((tab) => (
        <a href={tab.href} aria-current={isHere(tab) ? 'page' : undefined}>
          {tab.label} {typeof tab.count === 'number' && <Count of={tab.count} />}
        </a>
      ))}
    </nav>
  );
}

export interface CardProps extends WithChildren {
  readonly title?: ComponentChildren;
  readonly note?: ComponentChildren;
  readonly count?: number | undefined;
  /** A link, button or badge beside the title. */
  readonly action?: ComponentChildren;
  readonly footer?: ComponentChildren;
  /** The content reaches the edges, as rows of a list do. */
  readonly isFlush?: boolean;
  readonly id?: string | undefined;
}

export const Card = ({ title, note, count, action, footer, isFlush, id, children }: CardProps) => (
  <section class="card" id={id}>
    {title && (
      <header>
        <div>
          <h2>
            {title} {count !== undefined && <Count of={count} />}
          </h2>
          {note && <small>{note}</small>}
        </div>
        {action}
      </header>
    )}
    {isFlush ? children : children && <div class="body stack">{children}</div>}
    {footer && <footer>{footer}</footer>}
  </section>
);

interface FinishedStageProps extends Pick<CardProps, 'title' | 'isFlush' | 'id' | 'children'> {
  /** How the stage ended, in a few words, such as "8 deliveries, 2,400 kg". */
  readonly outcome: ComponentChildren;
  readonly isOpen?: boolean;
}

/** A card that is folded into one line. */
export const FinishedStage = ({ title, outcome, isOpen, isFlush, id, children }: FinishedStageProps) => (
  <details class="card stage" id={id} open={isOpen}>
    <summary>
      <h2>{title}</h2>
      <small>{outcome}</small>
      <Icon name="unfold" />
    </summary>
    {isFlush ? children : <div class="body stack">{children}</div>}
  </details>
);

interface ColumnsProps extends WithChildren {
  /** The second column is narrower. */
  readonly hasAside?: boolean;
  /** The narrower column is written first. It is on top on a phone, and beside the other on a laptop. */
  readonly isAsideFirst?: boolean;
  /** On a phone, the first column moves to the top of the `Stack` around them. */
  readonly leadsOnPhone?: boolean;
  /** For a table: the second column moves below the first if its content does not fit. */
  readonly wraps?: boolean;
}

/** Two columns on a laptop, and one on a phone. */
export const Columns = ({ hasAside, isAsideFirst, leadsOnPhone, wraps, children }: ColumnsProps) => (
  <div
    class={classes(
      'cols',
      hasAside && 'aside',
      isAsideFirst && 'aside-first',
      leadsOnPhone && 'leads',
      wraps && 'wraps',
    )}
  >
    {children}
  </div>
);

/** One below the other, such as several cards in a column. */
export const Stack = ({ isTight, children }: WithChildren & { readonly isTight?: boolean }) => (
  <div class={classes('stack', isTight && 'tight')}>{children}</div>
);

/** Side by side, as far as there is room. */
export const Row = ({ children }: WithChildren) => <div class="row">{children}</div>;
