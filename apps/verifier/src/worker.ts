// The web worker that checks the chosen files, so that a long check does not freeze the page. It posts its progress as
// numbers from 0 to 1, and then the report.
import './without-node/newer-functions';
import { IntlMessageFormat } from 'intl-messageformat';
import type { Texts } from '@jointly/languages';
import { check, type Chosen } from './check';
import { Unusable } from './kept';
import type { Report } from './report';
import type { Translate } from './translate';

interface Request extends Chosen {
  readonly language: string;
  readonly texts: Texts;
}

declare const self: {
  postMessage(answer: number | Report): void;
  addEventListener(type: 'message', listener: (message: { readonly data: Request }) => void): void;
};

async function answer({ language, texts, ...chosen }: Request): Promise<Report> {
  const t: Translate = (key, values) => {
    const text = texts[key];
    if (text === undefined) throw new TypeError(`The page has no text for ${key}.`);
    return new IntlMessageFormat(text, language).format(values) as string;
  };
  try {
    return await check(chosen, t, (share) => self.postMessage(share));
  } catch (error) {
    const explanation =
      error instanceof Unusable
        ? t(`verifier.unusable.${error.reason}`, { file: error.file })
        : t('verifier.failed', { error: String(error) });
    return {
      outcome: 'unchecked',
      title: t('verifier.outcome.unchecked'),
      sections: [{ title: t('verifier.why'), lines: [explanation] }],
    };
  }
}

self.addEventListener('message', ({ data }) => void answer(data).then((report) => self.postMessage(report)));
