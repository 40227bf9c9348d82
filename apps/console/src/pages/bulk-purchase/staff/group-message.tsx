import { Card, Row, Stack } from '../../../components';
import { useVisit } from '../../../visit';
import { membersCanAnswer } from '../stage';
import type { OfPurchase } from './data';

/**
 * A text for the members’ WhatsApp group while they can answer, to copy or to send from the viewer’s own phone. It says
 * what is asked, until when and how to answer. It contains no codes and no names.
 */
export function GroupMessage({ purchase }: OfPurchase) {
  const { t, format, address } = useVisit();
  const { title, phase, demandClosesAt, commitmentsCloseAt } = purchase;
  if (!membersCanAnswer(purchase)) return null;
  const text = t(phase === 'OPEN' ? 'people.groupMessage.askForDemand' : 'people.groupMessage.askForOrders', {
    title,
    day: format.lastDay(phase === 'OPEN' ? demandClosesAt : commitmentsCloseAt),
    link: address.origin + address.pathname,
  });
  return (
    <Card>
      <details>
        <summary>{t('people.groupMessage.title')}</summary>
        <Stack isTight>
          <TextToCopy label={t('people.groupMessage.textLabel')} text={text} />
          <Row>
            <a class="btn" target="_blank" rel="noreferrer" href={`https://wa.me/?text=${encodeURIComponent(text)}`}>
              WhatsApp
            </a>
          </Row>
        </Stack>
      </details>
    </Card>
  );
}

/** A text with a button that copies it. */
export const TextToCopy = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <>
    <label class="field">
      {label}
      <textarea readonly rows={5}>
        {text}
      </textarea>
    </label>
    <Row>
      <button type="button" data-copy={text}>
        {useVisit().t('people.groupMessage.copy')}
      </button>
    </Row>
  </>
);
