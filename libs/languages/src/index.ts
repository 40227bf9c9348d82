export { languageAskedFor, tagsAskedFor } from './accept-language';
export { findLanguage, languageName, languageTags, readLanguageFile, type Key, type Texts } from './files';
export { translatorFor, type NameIn, type Refusal, type Translate, type Values } from './translator';
export { readListHeadings } from './headings';
export { categoryName, groupName, nameStatementRow } from './group-name';
