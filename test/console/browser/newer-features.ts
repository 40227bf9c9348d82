/** A script that takes from a page or a worker what Chrome 90, Safari 15 or Firefox 102 lacks. */
export const removeNewerFeatures = `{
  const remove = (owner, ...names) => names.forEach((name) => delete owner?.[name]);
  const lists = [Array.prototype, String.prototype, Object.getPrototypeOf(Uint8Array.prototype)];
  for (const list of lists) remove(list, 'at', 'findLast', 'findLastIndex', 'toReversed', 'toSorted', 'toSpliced', 'with');
  remove(Object, 'groupBy', 'hasOwn');
  remove(self, 'OffscreenCanvas', 'structuredClone');
  remove(self.Crypto?.prototype, 'randomUUID');
  remove(self.Element?.prototype, 'ariaBusy', 'role');
  remove(self.HTMLFormElement?.prototype, 'requestSubmit');
  remove(self.Navigator?.prototype, 'locks');
  remove(self.SubmitEvent?.prototype, 'submitter');
  self.FormData = class extends FormData { constructor(form) { super(form) } };
}`;
