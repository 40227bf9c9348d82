import type { NameIn } from '@jointly/languages';
import type { IconName } from '../icon';

/** An entry of the navigation. */
export interface Section {
  /** The page that the entry leads to. It is the part of the path that follows the association. */
  readonly page: NameIn<'navigation.to'>;
  readonly icon: IconName;
  readonly group: 'start' | 'actions' | 'association';
  /** Other pages on which this entry is marked as the current one. */
  readonly also?: readonly string[];
  /** Set while the association has nothing of this kind. The entry is then folded away. */
  readonly isUnused?: boolean | undefined;
  /**
   * The period of the viewer's audit permit. It is set only if the permit is limited to a period or to some joint
   * actions. All entries have the same value.
   */
  readonly limits?: false | Readonly<Record<'start' | 'end', string | null>>;
}
