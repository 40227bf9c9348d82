import { Card, MenuStep } from '../../../components';
import { useVisit } from '../../../visit';
import { membersCanAnswer } from '../stage';
import type { OfPurchase } from './data';
import { Send } from '../../../parts/members/send';
import { TextToCopy } from '../../../parts/members/text-to-copy';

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
    <MenuStep name="tellGroup" title={t('people.groupMessage.title')} button="plain">
      <Card>
        <TextToCopy label={t('people.groupMessage.textLabel')} text={text} />
        <Send to={null} text={text} subject={title} />
      </Card>
    </MenuStep>
  );
}
