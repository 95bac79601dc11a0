package rootkey

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"encoding/json/v2"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/google/go-tpm/tpm2"
	"github.com/google/go-tpm/tpm2/transport"
	"github.com/google/go-tpm/tpm2/transport/linuxtpm"
	"github.com/google/go-tpm/tpm2/transport/linuxudstpm"

	"serasi/node/platform/vault"
)

// A TPM limits the guessing of passwords. If it loses power after a protected object was used, it assumes that somebody
// cut the power to hide a wrong guess, and counts one (TPM 2.0, part 1, 19.8.6). After a few it refuses all protected
// objects. Our objects have no password to guess, so both the sealed object and its parent have the attribute noDA, which
// exempts them. They open even while the chip refuses others.

// sealedHeader begins a stored sealedSecret, and has the number of its format.
const sealedHeader = "SERASI sealed 1\n"

// A sealedSecret opens only on the chip that made it. A TPM seals at most 128 bytes, so it seals a key that encrypts the secret.
type sealedSecret struct {
	Parent     string `json:"parent"`     // a key of parentTemplates
	ParentName []byte `json:"parentName"` // a hash of the parent's public key
	Public     []byte `json:"public"`     // the two halves of the sealed object
	Private    []byte `json:"private"`
	Ciphertext []byte `json:"ciphertext"`
}

// parentTemplates are the standard storage root keys, which have noDA. A chip derives the same key from a template until
// it is cleared, so nothing has to be stored in the chip.
var parentTemplates = map[string]tpm2.TPMTPublic{"ecc": tpm2.ECCSRKTemplate, "rsa": tpm2.RSASRKTemplate}

var sealedTemplate = tpm2.TPMTPublic{
	Type:             tpm2.TPMAlgKeyedHash,
	NameAlg:          tpm2.TPMAlgSHA256,
	ObjectAttributes: tpm2.TPMAObject{FixedTPM: true, FixedParent: true, UserWithAuth: true, NoDA: true},
}

func isSealed(stored []byte) bool { return bytes.HasPrefix(stored, []byte(sealedHeader)) }

func parseSealed(stored []byte) (sealed sealedSecret, err error) {
	body, hasHeader := bytes.CutPrefix(stored, []byte(sealedHeader))
	if !hasHeader {
		return sealed, errors.New("the sealed key has an unknown format")
	}
	if err := json.Unmarshal(body, &sealed); err != nil {
		return sealed, fmt.Errorf("the sealed key is damaged: %w", err)
	}
	if _, isKnown := parentTemplates[sealed.Parent]; !isKnown {
		return sealed, errors.New("the sealed key has an unknown kind of parent")
	}
	return sealed, nil
}

// openChip opens the TPM that systemd uses.
func openChip() (transport.TPMCloser, error) {
	device := cmp.Or(os.Getenv("SYSTEMD_TPM2_DEVICE"), "/dev/tpmrm0")
	if socket, isSoftware := strings.CutPrefix(device, "swtpm:path="); isSoftware {
		return linuxudstpm.Open(socket)
	}
	return linuxtpm.Open(strings.TrimPrefix(device, "device:"))
}

// A parent is a storage root key that is loaded in the chip.
type parent struct {
	chip   transport.TPM
	handle tpm2.NamedHandle
	public tpm2.TPMTPublic
}

// withParent has the chip derive a storage root key, and frees it after use.
func withParent(kind string, use func(parent) error) (err error) {
	chip, err := openChip()
	if err != nil {
		return fmt.Errorf("open the TPM: %w", err)
	}
	defer func() { err = errors.Join(err, chip.Close()) }()
	created, err := tpm2.CreatePrimary{PrimaryHandle: tpm2.TPMRHOwner, InPublic: tpm2.New2B(parentTemplates[kind])}.Execute(chip)
	if err != nil {
		return fmt.Errorf("derive the TPM's storage key: %w", err)
	}
	defer flush(chip, created.ObjectHandle)
	public, err := created.OutPublic.Contents()
	if err != nil {
		return err
	}
	// The name is computed here, so that a device on the chip's bus cannot pass its own key off under the expected name.
	name, err := tpm2.ObjectName(public)
	if err != nil {
		return err
	}
	return use(parent{chip: chip, handle: tpm2.NamedHandle{Handle: created.ObjectHandle, Name: *name}, public: *public})
}

func flush(chip transport.TPM, handle tpm2.TPMHandle) {
	_, _ = tpm2.FlushContext{FlushHandle: handle}.Execute(chip) // the kernel also frees it when the device is closed
}

// session authorises one command, and encrypts the key on the bus between the processor and the chip.
func (p parent) session(encryption tpm2.AuthOption) tpm2.Session {
	const nonceSize = 16
	return tpm2.HMAC(tpm2.TPMAlgSHA256, nonceSize, encryption, tpm2.Salted(p.handle.Handle, p.public))
}

// sealInChip returns a stored sealedSecret only if it gives the secret back.
func sealInChip(secret []byte) ([]byte, error) {
	stored, err := sealUnder("ecc", secret)
	if err != nil { // some chips have only RSA, which takes them many seconds
		stored, err = sealUnder("rsa", secret)
	}
	if err != nil {
		return nil, err
	}
	opened, err := unsealInChip(stored)
	if err != nil {
		return nil, fmt.Errorf("the newly sealed key does not open: %w", err)
	}
	if !bytes.Equal(opened, secret) {
		return nil, errors.New("the chip gives another key back")
	}
	return stored, nil
}

func sealUnder(kind string, secret []byte) ([]byte, error) {
	key := make([]byte, vault.KeySize)
	_, _ = rand.Read(key) // it never fails
	box, err := vault.Box(key)
	if err != nil {
		return nil, err
	}
	sealed := sealedSecret{Parent: kind, Ciphertext: box.Seal(nil, nil, secret, []byte(sealedHeader))}
	err = withParent(kind, func(p parent) error {
		data := tpm2.NewTPMUSensitiveCreate(&tpm2.TPM2BSensitiveData{Buffer: key})
		session := p.session(tpm2.AESEncryption(128, tpm2.EncryptIn))
		created, err := tpm2.Create{
			ParentHandle: tpm2.AuthHandle{Handle: p.handle.Handle, Name: p.handle.Name, Auth: session},
			InSensitive:  tpm2.TPM2BSensitiveCreate{Sensitive: &tpm2.TPMSSensitiveCreate{Data: data}},
			InPublic:     tpm2.New2B(sealedTemplate),
		}.Execute(p.chip)
		if err != nil {
			return fmt.Errorf("seal in the TPM: %w", err)
		}
		sealed.ParentName, sealed.Public, sealed.Private = p.handle.Name.Buffer, created.OutPublic.Bytes(), created.OutPrivate.Buffer
		return nil
	})
	if err != nil {
		return nil, err
	}
	body, err := json.Marshal(sealed)
	return append([]byte(sealedHeader), body...), err
}

func unsealInChip(stored []byte) ([]byte, error) {
	sealed, err := parseSealed(stored)
	if err != nil {
		return nil, err
	}
	var key []byte
	err = withParent(sealed.Parent, func(p parent) (err error) {
		key, err = p.unseal(sealed)
		return err
	})
	if err != nil {
		return nil, err
	}
	box, err := vault.Box(key)
	if err != nil {
		return nil, err
	}
	return box.Open(nil, nil, sealed.Ciphertext, []byte(sealedHeader))
}

func (p parent) unseal(sealed sealedSecret) ([]byte, error) {
	if !bytes.Equal(p.handle.Name.Buffer, sealed.ParentName) {
		return nil, errors.New("the key was sealed by another TPM, or this one was cleared since")
	}
	loaded, err := tpm2.Load{
		ParentHandle: p.handle,
		InPublic:     tpm2.BytesAs2B[tpm2.TPMTPublic](sealed.Public),
		InPrivate:    tpm2.TPM2BPrivate{Buffer: sealed.Private},
	}.Execute(p.chip)
	if err != nil {
		return nil, fmt.Errorf("load the sealed key into the TPM: %w", err)
	}
	defer flush(p.chip, loaded.ObjectHandle)
	session := p.session(tpm2.AESEncryption(128, tpm2.EncryptOut))
	unsealed, err := tpm2.Unseal{ItemHandle: tpm2.AuthHandle{Handle: loaded.ObjectHandle, Name: loaded.Name, Auth: session}}.Execute(p.chip)
	if err != nil {
		return nil, fmt.Errorf("unseal in the TPM: %w", err)
	}
	return unsealed.OutData.Buffer, nil
}

// A LockoutError means that the chip has counted too many wrong guesses or power cuts. The key is not lost.
type LockoutError struct {
	// Wait is how long the chip must stay powered, at most, until it works again. It is 0 if waiting does not help.
	Wait time.Duration
}

func (e *LockoutError) Error() string {
	return "the TPM chip is locked after too many power cuts or wrong guesses"
}

// ChipLockout returns nil unless the chip says that it is locked. Asking does not count as a guess.
func ChipLockout() *LockoutError {
	chip, err := openChip()
	if err != nil {
		return nil
	}
	defer func() { _ = chip.Close() }()
	// The three properties have consecutive numbers.
	answer, err := tpm2.GetCapability{
		Capability: tpm2.TPMCapTPMProperties, Property: uint32(tpm2.TPMPTLockoutCounter), PropertyCount: 3,
	}.Execute(chip)
	if err != nil {
		return nil
	}
	properties, err := answer.CapabilityData.Data.TPMProperties()
	if err != nil {
		return nil
	}
	values := map[tpm2.TPMPT]uint32{}
	for _, p := range properties.TPMProperty {
		values[p.Property] = p.Value
	}
	failures := values[tpm2.TPMPTLockoutCounter]
	allowed, isKnown := values[tpm2.TPMPTMaxAuthFail]
	if !isKnown || failures < allowed {
		return nil
	}
	if allowed == 0 {
		return &LockoutError{}
	}
	forgetsOneIn := time.Duration(values[tpm2.TPMPTLockoutInterval]) * time.Second
	return &LockoutError{Wait: time.Duration(failures-allowed+1) * forgetsOneIn}
}
