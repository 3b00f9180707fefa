// The part of the XML parser saxen that the console uses. The package has no types.
declare module 'saxen' {
  export class Parser {
    on(event: 'openTag', handle: (name: string, attributes: () => Record<string, string>) => void): void;
    on(event: 'closeTag' | 'text' | 'cdata', handle: (text: string) => void): void;
    parse(xml: string): void;
  }
}
