import type { NameIn } from '@jointly/languages';
import type { IconName } from '../icon';

/** An entry of the navigation. */
export interface Section {
  /** The first part of its path. */
  readonly page: NameIn<'navigation.to'>;
  readonly icon: IconName;
  readonly group: 'start' | 'actions' | 'association';
  /** Other pages that belong to it. */
  readonly also?: readonly string[];
  /** Set while the association has nothing of this kind. The entry is then folded away. */
  readonly isUnused?: boolean | undefined;
  /** Set if the viewer's audit permit covers only a period or some joint actions. */
  readonly limits?: false | Readonly<Record<'start' | 'end', string | null>>;
}
