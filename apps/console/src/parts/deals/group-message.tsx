import { Card, MenuStep, present, type Deal } from '../../components';
import { useVisit } from '../../visit';
import { Send } from '../members/send';
import { TextToCopy } from '../members/text-to-copy';
import { dealInWords } from './deal';

/** A text for the members’ WhatsApp group, to copy or to send from the viewer’s own phone. It contains no codes. */
export function GroupMessage({ deal }: { readonly deal: Deal }) {
  const visit = useVisit();
  const { t, address } = visit;
  const text = present([dealInWords(visit, deal), deal.note, deal.deadline, address.origin + address.pathname]).join(
    '\n',
  );
  return (
    <MenuStep name="tellGroup" title={t('people.groupMessage.title')} button="plain">
      <Card>
        <TextToCopy label={t('people.groupMessage.textLabel')} text={text} />
        <Send to={null} text={text} subject={deal.offer} />
      </Card>
    </MenuStep>
  );
}
