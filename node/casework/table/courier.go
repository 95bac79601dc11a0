package table

// The tables of messages between balai.
const (
	CourierQueue    Name = "courier queue"    // owner: NodeOwner; id: receiver/serial; a message without its body
	CourierBodies   Name = "courier bodies"   // owner: chosen by the sending room; id: of the message
	CourierReceipts Name = "courier receipts" // owner: NodeOwner; id: sender/message; when it came
	CourierCounts   Name = "courier counts"   // owner: NodeOwner; id: sender; how many messages came today
	CourierPeers    Name = "courier peers"    // owner: NodeOwner; id: another balai; between which incarnations all was said
)
