// A dataset's record has no place for the names of its fields, so they stand among its keywords, with a prefix.
const PREFIX = 'field:';

export const fieldKeyword = (name: string) => PREFIX + name;
export const fieldsOf = (keywords: string[] = []) =>
  keywords.filter((word) => word.startsWith(PREFIX)).map((word) => word.slice(PREFIX.length));
export const topicsOf = (keywords: string[] = []) => keywords.filter((word) => !word.startsWith(PREFIX));
