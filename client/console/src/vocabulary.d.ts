// The types of what plugins/vocabulary.ts generates.
declare module 'virtual:vocabulary' {
  export const words: Map<string, string>;
  export const codes: Map<string, { en: string; zh: string }>;
  export const actors: typeof codes;
  export const subjects: typeof codes;
  export const paperWords: typeof codes;
  export const paperStyle: Map<string, string>;
  export const rightSentences: typeof codes;
  /** Each kind of task, with its English name. The node supplies the Chinese one. */
  export const duties: Map<string, { name: string; sentence: { en: string; zh: string } }>;
  export const headings: Map<string, string[]>;
  /** The part of a heading that each word spells. */
  export const headingParts: Map<string, string>;
  export const headingPatterns: Map<string, { kind: string; patterns: string[] }>;
  export const simplified: Map<string, string>;
  export const officeWords: string[];
  export const placeholders: string[];
  export const freeTextFields: string[];
  export const accessQuestions: string[];
  /** Each value with its spellings. */
  export const accessLevels: Map<string, string[]>;
  export const invoiceHeadings: typeof accessLevels;
  export const periods: typeof accessLevels;
  export const mediaTypes: typeof accessLevels;
  export const exponents: Map<string, number>;
}
