import { declaredFor, type WithActions } from '../api/declared';
import { LinkButton } from './layout';
import { useMemberVisit } from '../visit';

/** Leads to the rare commands on a joint action, if the viewer may send any. It belongs among the header's actions. */
export function MoreActions({ of }: { readonly of: WithActions & { readonly id: string } }) {
  const { t, linkTo } = useMemberVisit();
  return declaredFor(of).length > 0 ? (
    <LinkButton href={linkTo('actions', of.id)}>{t('actions.title')}</LinkButton>
  ) : null;
}
