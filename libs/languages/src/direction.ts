/** The types of ES2023 lack this method. */
interface WithTextInfo extends Intl.Locale {
  getTextInfo(): { readonly direction?: Direction };
}

export type Direction = 'ltr' | 'rtl';

/**
 * Returns the direction in which a locale is written. `Intl` knows the direction only for larger languages. So this
 * asks about the main language of the locale's script, such as Arabic for every language in Arabic script.
 */
export function findWritingDirection(locale: string): Direction {
  const { script } = new Intl.Locale(locale).maximize();
  // `und` is the undetermined language. `maximize` replaces it with the most likely language for the script.
  const mainLocaleOfScript = new Intl.Locale('und', script ? { script } : {}).maximize() as WithTextInfo;
  return mainLocaleOfScript.getTextInfo().direction ?? 'ltr';
}
