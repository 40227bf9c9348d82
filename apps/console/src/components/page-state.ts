// A page is rendered from top to bottom, once. On the way, its components note here what concerns the whole page.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import type { Visit } from '../visit';
import type { FormIdentity } from './draft';

export interface MenuEntry {
  readonly href: string;
  readonly label: string;
  /** Such entries are red, and come last. */
  readonly isDangerous?: boolean | undefined;
}

/** The form of a menu's entry. It is shown in place of the page that has the menu. */
export interface OpenedStep {
  readonly title: string;
  readonly note: ComponentChildren;
  readonly body: ComponentChildren;
  readonly isWide: boolean | undefined;
  /** Preact's contexts at the place of the entry. */
  readonly contexts: object;
}

/** A form that the request may be meant for. The one that fits best is shown. */
interface Candidate {
  readonly fit: number;
  /** Absent for a form that stands on the page itself. */
  readonly step?: OpenedStep;
}

export class PageState {
  readonly menu: MenuEntry[] = [];
  readonly candidates: Candidate[] = [];
  readonly forms: FormIdentity[] = [];
  private readonly counts = new Map<string, number>();

  /** @param entered what the request brings for any form of the page */
  constructor(
    readonly entered: Pick<Visit, 'refused' | 'draft' | 'wrongValues'> = {},
    readonly outlookOf?: Visit['outlookOf'],
  ) {}

  /** Counts a use of this name, and returns how often the page has used it so far. */
  count(name: string): number {
    const count = (this.counts.get(name) ?? 0) + 1;
    this.counts.set(name, count);
    return count;
  }
}

export const PageStateContext = createContext<PageState | undefined>(undefined);

export const usePageState = (): PageState => useContext(PageStateContext) ?? new PageState();
