# What the C++ client reads of the answers of sellers' and hosts' services. docs/reference/delivery-protocol.md has the requests.
components:
  schemas:
    HostAccount:
      description: GET /v1/uploads/SELLER. Both numbers are bytes.
      type: object
      required: [quota, used]
      properties:
        quota: {type: integer}
        used: {type: integer}
    HostsFilePage:
      description: GET /v1/uploads/SELLER, as far as it lists the files
      type: object
      required: [files, next_cursor]
      properties:
        files: {type: array, items: {$ref: "#/components/schemas/HostsFile"}}
        next_cursor: {type: string}
    HostsFile:
      type: object
      required: [asset, content, kind, size]
      properties:
        asset: {type: string}
        content: {type: string}
        kind: {type: string, enum: [file, sample, unfinished]}
        size: {type: integer}
    UploadAnswer:
      description: POST /v1/uploads/SELLER/files/…. The next piece begins at `received`.
      type: object
      required: [received, stored]
      properties:
        received: {type: integer}
        stored: {type: boolean}
    ReportedDownloadPage:
      description: GET /v1/downloads/SELLER
      type: object
      required: [assets]
      properties:
        assets: {type: array, items: {$ref: "#/components/schemas/AssetDownloads"}}
    AssetDownloads:
      type: object
      required: [asset, downloads, last_ms, holders]
      properties:
        asset: {type: string}
        downloads: {type: integer}
        last_ms: {type: integer}
        holders: {type: array, items: {$ref: "#/components/schemas/HolderDownloads"}}
    HolderDownloads:
      type: object
      required: [organisation, downloads]
      properties:
        organisation: {type: string}
        downloads: {type: integer}
    PublishedRoutes:
      description: GET /v1/routes/ASSET, and the seller's apis/ASSET.json. Sellers may edit that file, so nothing is required.
      type: object
      properties:
        routes: {type: array, items: {$ref: "#/components/schemas/PublishedRoute"}}
    PublishedRoute:
      type: object
      properties:
        name: {type: string}
        description: {type: string}
        body_type: {type: string}
        body_example: {type: string}
        success: {type: string}
        parameters: {type: array, items: {$ref: "#/components/schemas/PublishedParameter"}}
    PublishedParameter:
      type: object
      properties:
        name: {type: string}
        in: {type: string}
        type: {type: string}
        description: {type: string}
        example: {type: string}
        default: {type: string}
        required: {type: boolean}
        values: {type: array, items: {type: string}}
    StockReport:
      description: stock.json in a service's folder.
      type: object
      required: [time_ms, gaps]
      properties:
        time_ms: {type: integer}
        gaps: {type: array, items: {$ref: "#/components/schemas/StockGap"}}
    StockGap:
      description: Only a host names the `seller`. `editions` has the newest 20 of those that are missing or damaged.
      type: object
      required: [asset, seller, missing, damaged, editions]
      properties:
        asset: {type: string}
        seller: {type: string}
        missing: {type: integer}
        damaged: {type: integer}
        editions: {type: array, items: {type: integer}}
