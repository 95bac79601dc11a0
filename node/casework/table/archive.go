package table

// ImportedArchives says which case an archive became. It outlives an erasure, and holds IDs only.
const ImportedArchives Name = "imported archives" // owner: NodeOwner; id: the case in the archive
