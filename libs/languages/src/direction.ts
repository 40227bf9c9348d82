/** Node 20 has `textInfo`, and later versions have `getTextInfo()`. */
interface WithTextInfo {
  readonly textInfo?: { readonly direction: Direction };
  getTextInfo?(): { readonly direction: Direction };
}

export type Direction = 'ltr' | 'rtl';

/** The direction of writing. `Intl` knows it only for larger languages, so the main language of the script is asked. */
export function findWritingDirection(locale: string): Direction {
  const { script } = new Intl.Locale(locale).maximize();
  // `und` is the undetermined language. `maximize` replaces it with the most likely language for the script.
  const main = new Intl.Locale('und', script ? { script } : {}).maximize() as WithTextInfo;
  return (main.getTextInfo?.() ?? main.textInfo)?.direction ?? 'ltr';
}
