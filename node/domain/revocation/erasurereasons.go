package revocation

// Two of the ErasureReasons. Each but the end of this balai's own term reaches whoever holds something of the person.
const (
	ErasedOnRequest = "permintaan penerima manfaat"
	ErasedAfterTerm = "masa simpan habis"
)

// Why a person may be erased.
var ErasureReasons = []string{ErasedOnRequest, "persetujuan ditarik", ErasedAfterTerm, "diproses tanpa dasar"}
