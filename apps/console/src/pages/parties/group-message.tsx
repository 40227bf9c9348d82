import { useVisit, type MemberVisit } from '../../visit';

interface GroupMessageProps {
  readonly visit: MemberVisit;
  /** It says what is asked, until when and how to answer. It contains no codes and no names. */
  readonly text: string;
}

/** A text for the members’ WhatsApp group, to copy or to send from the viewer’s own phone. */
export const GroupMessage = ({ visit: { t }, text }: GroupMessageProps) => (
  <section>
    <details>
      <summary>{t('people.groupMessage.title')}</summary>
      <div class="line">
        <TextToCopy label={t('people.groupMessage.textLabel')} text={text} />
        <a class="button" target="_blank" rel="noreferrer" href={`https://wa.me/?text=${encodeURIComponent(text)}`}>
          WhatsApp
        </a>
      </div>
    </details>
  </section>
);

/** A text with a button that copies it. */
export const TextToCopy = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <>
    <label class="wide">
      {label}
      <textarea readonly rows={5}>
        {text}
      </textarea>
    </label>
    <button type="button" data-copy={text}>
      {useVisit().t('people.groupMessage.copy')}
    </button>
  </>
);
