import type { ComponentChildren } from 'preact';
import { requireComplete } from '../api/unavailable';
import { useVisit } from '../visit';
import { Facts, type Fact } from './figures';
import { Icon } from './icon';
import type { WithChildren } from './layout';
import { usePageState } from './page-state';

interface PrintSheetProps extends WithChildren {
  /** Who issues it, such as the association. */
  readonly from: ComponentChildren;
  readonly title: string;
  /** Opposite the title, such as the day and the number. */
  readonly details?: ComponentChildren;
  /** What stands below each line to sign on. */
  readonly signatures?: readonly string[];
  readonly footer?: ComponentChildren;
  /** The page has no `PageHeader`, so the title of the sheet is its heading. */
  readonly isWholePage?: boolean;
}

/** A button that prints the whole page. It is shown once on a page, and only where scripts run. */
export function PrintButton() {
  const { t } = useVisit();
  if (usePageState().count('print button') > 1) return null;
  return (
    <button type="button" class="no-print" data-print>
      <Icon name="print" />
      {t('print.button')}
    </button>
  );
}

/** A paper, black on white. Each sheet begins a new printed page. Give what is only for the screen `class="no-print"`. */
export function PrintSheet({ from, title, details, signatures, footer, isWholePage, children }: PrintSheetProps) {
  requireComplete(useVisit().answers);
  return (
    <article class="print stack">
      <header>
        <div>
          <p>{from}</p>
          {isWholePage ? <h1>{title}</h1> : <h2>{title}</h2>}
        </div>
        {details && <div>{details}</div>}
        <PrintButton />
      </header>
      {children}
      {(footer ?? signatures) && (
        <footer>
          {footer}
          {signatures && (
            <div class="signs">
              {signatures.map((label) => (
                <p>{label}</p>
              ))}
            </div>
          )}
        </footer>
      )}
    </article>
  );
}

/** Figures and long tables that are read on the screen, and are set tightly on paper. */
export const Report = ({ children }: WithChildren) => <div class="report stack">{children}</div>;

/** Several of `PrintSheet` that must not grow. On paper, each row has one line, and the rest of the page is left out. */
export const TightSheets = ({ children }: WithChildren) => <div class="report tight-sheets stack">{children}</div>;

/** The screen shows all facts. The paper has the first ones, and says how many more there are. */
export function ShortenedFacts({ of, onPaper }: { readonly of: readonly Fact[]; readonly onPaper: number }) {
  const { t } = useVisit();
  if (of.length <= onPaper + 1) return <Facts of={of} />;
  return (
    <div>
      <Facts of={of.slice(0, onPaper)} />
      <div class="no-print">
        <Facts of={of.slice(onPaper)} />
      </div>
      <small class="print-only">{t('print.andMore', { count: of.length - onPaper })}</small>
    </div>
  );
}
