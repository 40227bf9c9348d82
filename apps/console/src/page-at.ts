// Finds the page of an association that an address names, and answers with its HTML, its file or its redirect.
import { goneFormPage } from './address/gone-form';
import { notFoundPage } from './address/not-found';
import { readChoice, readParameter } from './address/parameters';
import { namesNothing } from './address/refused-argument';
import { listDownloadParameters, withoutWrongValues } from './address/wrong-values';
import { requireComplete } from './api/unavailable';
import { downloadResponse, fileResponse, formats, type Format } from './downloads/download';
import type { Sheet } from './downloads/sheet';
import { renderWithOutlooks } from './forms/outlooks';
import { redirectTo } from './forms/sent-to';
import { renderPage } from './frame';
import { declaredForms, pages } from './pages';
import { withNotices } from './pages/notices/board';
import { choiceOfFirm } from './pages/sign-in/choose-firm';
import { withOwnEntries } from './parts/approvals/own-entries.query';
import { withUnreachedNames } from './parts/notifications/share';
import { withBookOfPage, withoutBook } from './parts/joint-actions/book';
import { getLocale } from './texts/language';
import { takesPart, type MemberVisit, type Visit } from './visit';

/** An unknown thing gets 404, and a wrong value gets the page with a message. @throws Withheld, Unavailable */
export async function renderPageAt(path: string[], member: MemberVisit, request: Request): Promise<Response> {
  const notFound = () => renderPage(member, notFoundPage(member));
  if (hasMistypedFirm(member) && request.method !== 'POST') return notFound();
  return withoutWrongValues(member, (visit) =>
    renderAsAsked(path, { ...visit, forms: declaredForms }, request).catch((error: unknown) => {
      if (namesNothing(error, path)) return notFound();
      throw error;
    }),
  );
}

/** Whether `for` is mistyped. The id of another firm is ignored, since members pass their links on to each other. */
function hasMistypedFirm(member: MemberVisit): boolean {
  const firmId = readParameter(member, 'for');
  return firmId !== '' && firmId !== member.firm?.id && !/^enterprise_\w+$/.test(firmId);
}

const missingPage = (member: MemberVisit, path: string[]) =>
  member.refused && takesPart(member) ? goneFormPage(member, path) : notFoundPage(member);

async function renderAsAsked(path: string[], member: MemberVisit, request: Request): Promise<Response> {
  // A path can name a consortium whose accounts (its book) the page is about. The page is found without that part.
  const [name = 'home', ...rest] = withoutBook(path);
  const page = takesPart(member) && Object.hasOwn(pages, name) ? pages[name] : undefined;
  const [subjectId] = rest;
  const visitWithBook = page ? await withBookOfPage(member, path) : member;
  const viewer = page ? await withOwnEntries(visitWithBook, subjectId) : member;
  // The leader of a network who has no firm of their own first has to choose for whom they act.
  const firmChoice = page && choiceOfFirm(viewer, path);
  const content =
    firmChoice ??
    (page && (await withNotices(name, withUnreachedNames(page))(viewer, ...rest))) ??
    missingPage(member, path);
  const { file, movedTo } = content;
  if (movedTo) return redirectTo(movedTo);
  // This throws if a stopped read model has answered. A page warns that it may be incomplete, but a file can't.
  if (file) requireComplete(member.answers);
  if (file) return fileResponse(file.name, file.extension, 'text/plain; charset=utf-8', file.content);
  // `readChoice` throws if the address asks for an unknown format.
  for (const parameter of listDownloadParameters(member))
    readChoice(member, parameter, [...Object.keys(formats), 'hledger']);
  // While the page is rendered, a table whose download the address asks for hands over its sheet, which is sent
  // instead.
  const downloads: [Sheet, Format][] = [];
  const onDownload = (sheet: Sheet, format: Format) => void downloads.push([sheet, format]);
  const render = (outlookOf?: Visit['outlookOf']) =>
    renderPage({ ...viewer, onDownload, outlookOf }, { ...content, ...(member.refused && { status: 422 }) });
  // A form's outlook says whether the viewer may send it, and whether it needs a third person. Only a page that a
  // person sees needs outlooks. `onForm` is set if the page is rendered just to read its forms' current values.
  const needsOutlooks = page && !member.onForm && listDownloadParameters(member).length === 0;
  const pageResponse = needsOutlooks ? await renderWithOutlooks(viewer, render) : render();
  const download = downloads.at(-1);
  if (!download) return pageResponse;
  requireComplete(member.answers);
  const [sheet, format] = download;
  return downloadResponse(sheet, format, getLocale(request.headers, member.t.language));
}
