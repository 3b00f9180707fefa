// Saves what the page made as a file.
export function download(name: string, data: BlobPart, type = 'application/octet-stream'): void {
  const href = URL.createObjectURL(new Blob([data], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
