// The web worker that checks the chosen files and writes the views, so that long work does not freeze the page.
import './without-node/newer-functions';
import { translatorFor } from '@jointly/languages';
import { check, type Checked } from './check';
import { Unusable } from './kept';
import type { Answer, Chosen, Request } from './messages';
import { Views } from './pages/views';
import type { Translate } from './translate';
import { provideTexts } from './without-node/language-files';

declare const self: {
  postMessage(answer: Answer): void;
  addEventListener(type: 'message', listener: (message: { readonly data: Request }) => void): void;
};

let views: Views | undefined;

async function checkOrExplain(chosen: Chosen, t: Translate): Promise<Checked> {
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

async function answer(request: Request): Promise<void> {
  if (request.is === 'check') {
    provideTexts(request.textsByLanguage);
    const t = translatorFor(request.language);
    views = new Views(await checkOrExplain(request.chosen, t), request.chosen.log.name, t);
  }
  if (views) self.postMessage(await views.render(request.is === 'view' ? request.address : ''));
}

// The page hears of an error only if it is thrown outside a promise.
const throwToPage = (error: unknown) =>
  setTimeout(() => {
    throw error;
  });

self.addEventListener('message', ({ data }) => void answer(data).catch(throwToPage));
