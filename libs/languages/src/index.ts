export { languageAskedFor, tagsAskedFor } from './accept-language';
export { languageName, listUnits, type Inflect } from './basic-texts';
export { dependsOnClock } from './clock-refusals';
export { findLanguage, languageTags, readLanguageFile, type Key, type Texts } from './files';
export { translatorFor, type NameIn, type Refusal, type Translate, type Values } from './translator';
export { readListHeadings } from './headings';
export { categoryName, groupName, nameStatementRow } from './group-name';
