import type { ComponentChildren, ComponentProps } from 'preact';
import { isClosed, useMemberVisit } from '../visit';
import { classes, Icon, type IconName } from './icon';
import { usePageState } from './page-state';

export type Look = 'primary' | 'danger' | 'quiet' | 'plain';

/** Returns the class for a look. Only the first button of a page that asks to be primary gets that look. */
export function useLook(look: Look = 'plain'): string | undefined {
  const page = usePageState();
  const isPlain = look === 'plain' || (look === 'primary' && page.count('primary button') > 1);
  return isPlain ? undefined : look;
}

export const Button = ({ look, ...props }: ComponentProps<'button'> & { readonly look?: Look | undefined }) => (
  <button class={useLook(look)} {...props} />
);

interface LinkButtonProps {
  readonly href: string;
  readonly look?: Look | undefined;
  readonly icon?: IconName;
  readonly children?: ComponentChildren;
}

/** A link that looks like a button. */
export const LinkButton = ({ href, look, icon, children }: LinkButtonProps) => (
  <a class={classes('btn', useLook(look))} href={href}>
    {icon && <Icon name={icon} />}
    {children}
  </a>
);

/** A link to the form for something new. A closed association takes nothing new, so it has no such buttons. */
export const AddButton = (props: Omit<LinkButtonProps, 'icon'>) =>
  isClosed(useMemberVisit()) ? null : <LinkButton {...props} icon="add" />;
