/**
 * Brings a typed passphrase into its one valid form, hexadecimal digits in groups of four. Letters that look like
 * digits are read as these: "ab1o 9fl2" becomes "AB10-9F12".
 */
export const formatPassphrase = (text: string): string =>
  text
    .toUpperCase()
    .replaceAll('O', '0')
    .replaceAll(/[IL]/g, '1')
    .replaceAll(/[^A-Z\d]/g, '')
    .replaceAll(/.{4}\B/g, '$&-');
