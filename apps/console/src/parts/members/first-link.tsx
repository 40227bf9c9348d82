import type { FirstOfficer } from '@jointly/console-contract';
import { useVisit } from '../../visit';
import { Send } from './send';

interface Props {
  readonly association: string;
  readonly officer: FirstOfficer;
  readonly code: string;
  /** The page that opens after signing in, in place of Home. */
  readonly then: string | undefined;
}

/** This many fit on a line of the field at 360 px. A browser also breaks the line after the "?". */
const charactersPerLine = 26;

/** The link with which one of the first two officers signs in, and the buttons that send it. */
export function FirstLink({ association, officer, code, then }: Props) {
  const { t, address } = useVisit();
  const { name } = officer;
  const link = `${address.origin}/enter/${code}${then ? `?then=${then}` : ''}`;
  return (
    <>
      <label class="field">
        {t('setup.done.link', { name })}
        <textarea readonly rows={Math.ceil(link.length / charactersPerLine) + (then ? 1 : 0)}>
          {link}
        </textarea>
      </label>
      <Send to={officer} subject={association} text={`${t('setup.done.message', { name, association })} ${link}`} />
      <LocalAddressNote />
    </>
  );
}

/** Warns before somebody sends a link that no other device can open. */
export function LocalAddressNote() {
  const { t, address } = useVisit();
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(address.hostname);
  return isLocal ? <small>{t('signingIn.localAddress')}</small> : null;
}
