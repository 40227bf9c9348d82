// Names a browser or an app, so that a person recognises it in the list of their sessions.

export interface Device {
  readonly kind: 'BROWSER' | 'APP';
  /** The `client_id` that an app sent. */
  readonly appName?: string | undefined;
  readonly browser?: string | undefined;
  readonly system?: string | undefined;
}

/**
 * The order matters, since the first match counts. The `User-Agent` of Edge, for example, also names Chrome and Safari.
 */
const browsers = {
  Edge: /\bEdg(e|A|iOS)?\//,
  Opera: /\bOPR\/|\bOpera\b/,
  'Samsung Internet': /\bSamsungBrowser\//,
  'UC Browser': /\bUCBrowser\//,
  Firefox: /\b(Firefox|FxiOS)\//,
  Chrome: /(Chrome|CriOS)\//,
  Safari: /\bSafari\//,
};

const systems = {
  KaiOS: /\bKAIOS\b/i,
  Android: /\bAndroid\b/,
  iOS: /\b(iPhone|iPad)\b/,
  Windows: /\bWindows\b/,
  ChromeOS: /\bCrOS\b/,
  macOS: /\bMacintosh\b/,
  Linux: /\bLinux\b/,
};

function firstMatch(patternsByName: Readonly<Record<string, RegExp>>, text: string): string | undefined {
  for (const [name, pattern] of Object.entries(patternsByName)) {
    if (pattern.test(text)) return name;
  }
  return undefined;
}

/** Reads the names of the browser and the operating system from the header `User-Agent`. Nothing else of it is kept. */
export const describeDevice = (kind: Device['kind'], userAgent = ''): Device => ({
  kind,
  browser: firstMatch(browsers, userAgent),
  system: firstMatch(systems, userAgent),
});
