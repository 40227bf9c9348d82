import browserslist from 'browserslist';

/** The oldest version of each browser, from .browserslistrc, in the form that swc and esbuild name them. */
export const oldestBrowsers = Object.fromEntries(
  browserslist().map((entry) => entry.replace('ios_saf', 'ios').split(/[ -]/)),
);
