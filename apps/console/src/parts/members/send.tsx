import { Row, type WithChildren } from '../../components';

interface SendProps extends WithChildren {
  readonly to: { readonly phone: string | null; readonly email: string | null } | null;
  readonly text: string;
  readonly subject: string;
  /** In the rows of a table, it shows links in place of buttons. */
  readonly isInRow?: boolean;
}

/**
 * Buttons that open WhatsApp, SMS or e-mail on the viewer's own device with the message filled in. Without a phone
 * number, WhatsApp asks for the recipient.
 */
export function Send({ to, text, subject, isInRow, children }: SendProps) {
  const look = isInRow ? undefined : 'btn';
  const encodedText = encodeURIComponent(text);
  // WhatsApp takes the number without its plus sign. For an SMS, some phones expect `?body` and others `&body`. All of
  // them understand `?&body`.
  return (
    <Row>
      <a
        class={look}
        target="_blank"
        rel="noreferrer"
        href={`https://wa.me/${to?.phone?.slice(1) ?? ''}?text=${encodedText}`}
      >
        WhatsApp
      </a>
      {to?.phone && (
        <a class={look} href={`sms:${to.phone}?&body=${encodedText}`}>
          SMS
        </a>
      )}
      {to?.email && (
        <a class={look} href={`mailto:${to.email}?subject=${encodeURIComponent(subject)}&body=${encodedText}`}>
          E-mail
        </a>
      )}
      {children}
    </Row>
  );
}
