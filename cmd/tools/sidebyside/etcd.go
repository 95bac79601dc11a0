//go:build linux

package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/encoding/protowire"
)

// The first two are those of serasi bench ledger.
const (
	etcdMembers     = 5
	etcdValueBytes  = 1024
	etcdConnections = 16
)

// putIntoEtcd starts a new cluster, as serasi bench ledger does, and ends it before the other side's turn.
func (s *session) putIntoEtcd(ctx context.Context, program string, clients []int) (figures []figure, err error) {
	dir := filepath.Join(s.dir, "etcd")
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	cluster := newServers(ctx)
	defer cluster.stop()
	leader, err := startEtcd(cluster, program, dir)
	if err != nil {
		return nil, err
	}
	for _, n := range clients {
		perSecond, err := putRate(cluster.ctx, leader, n, time.Duration(s.seconds)*time.Second)
		if err != nil {
			return nil, errors.Join(err, context.Cause(cluster.ctx))
		}
		figures = append(figures, figure{PerSecond: perSecond})
	}
	return figures, nil
}

// startEtcd returns the leader's address, once every member knows a leader.
func startEtcd(cluster *servers, program, dir string) (leader string, err error) {
	addresses, err := freeAddresses(2 * etcdMembers)
	if err != nil {
		return "", err
	}
	certFile, keyFile, err := writeCertificate(dir)
	if err != nil {
		return "", err
	}
	forClients, forPeers := addresses[:etcdMembers], addresses[etcdMembers:]
	var members []string
	for i, address := range forPeers {
		members = append(members, fmt.Sprintf("m%d=https://%s", i, address))
	}
	for i, member := range members {
		name, peerURL, _ := strings.Cut(member, "=")
		clientURL := "http://" + forClients[i]
		err := cluster.start(command(cluster.ctx, nil, program, "--name", name, "--data-dir", filepath.Join(dir, name),
			"--listen-client-urls", clientURL, "--advertise-client-urls", clientURL,
			"--listen-peer-urls", peerURL, "--initial-advertise-peer-urls", peerURL,
			"--initial-cluster", strings.Join(members, ","), "--logger", "zap", "--log-level", "error",
			"--peer-cert-file", certFile, "--peer-key-file", keyFile, "--peer-trusted-ca-file", certFile, "--peer-client-cert-auth"))
		if err != nil {
			return "", err
		}
	}
	err = cluster.await(func(ctx context.Context) (err error) {
		leader, err = findLeader(ctx, forClients)
		return err
	})
	return leader, err
}

// writeCertificate gives the members mutual TLS, as SERASI's have. The P-521 keys of --peer-auto-tls are so slow
// that the handshakes time out on a busy machine.
func writeCertificate(dir string) (certFile, keyFile string, err error) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return "", "", err
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "etcd"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, NotAfter: time.Now().AddDate(1, 0, 0),
	}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return "", "", err
	}
	key, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		return "", "", err
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return "", "", err
	}
	certFile, keyFile = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	if err := os.WriteFile(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}), 0o600); err != nil {
		return "", "", err
	}
	return certFile, keyFile, os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}), 0o600)
}

var errNoLeader = errors.New("etcd has no leader")

func findLeader(ctx context.Context, addresses []string) (string, error) {
	found := ""
	for _, address := range addresses {
		conn, err := dial(address)
		if err != nil {
			return "", err
		}
		var status []byte
		err = conn.Invoke(ctx, "/etcdserverpb.Maintenance/Status", new([]byte), &status)
		_ = conn.Close()
		if err != nil {
			return "", err
		}
		member, leader := parseStatus(status)
		if leader == 0 {
			return "", errNoLeader
		}
		if member == leader {
			found = address
		}
	}
	if found == "" {
		return "", errNoLeader
	}
	return found, nil
}

// parseStatus reads header.member_id and leader of an etcdserverpb.StatusResponse. What is absent is 0.
func parseStatus(status []byte) (member, leader uint64) {
	header, _ := protowire.ConsumeBytes(field(status, 1))
	member, _ = protowire.ConsumeVarint(field(header, 2))
	leader, _ = protowire.ConsumeVarint(field(status, 4))
	return member, leader
}

// field returns the encoded value of a field of a protobuf message, or nil.
func field(message []byte, wanted protowire.Number) []byte {
	for {
		number, _, size := protowire.ConsumeField(message)
		if size < 0 {
			return nil
		}
		if number == wanted {
			_, _, tag := protowire.ConsumeTag(message)
			return message[tag:size]
		}
		message = message[size:]
	}
}

// putRate counts as serasi bench does: each client waits for its answer, and a put that is cut off does not count.
func putRate(ctx context.Context, address string, clients int, duration time.Duration) (float64, error) {
	var conns []*grpc.ClientConn
	for range min(clients, etcdConnections) {
		conn, err := dial(address)
		if err != nil {
			return 0, err
		}
		defer func() { _ = conn.Close() }()
		if err := put(ctx, conn); err != nil { // connects before the clock starts
			return 0, err
		}
		conns = append(conns, conn)
	}
	// A deadline would travel to etcd, which then may report it before it has passed here.
	timed, cancel := context.WithCancel(ctx)
	defer cancel()
	began := time.Now()
	defer time.AfterFunc(duration, cancel).Stop()
	var puts atomic.Int64
	var group errgroup.Group
	for i := range clients {
		group.Go(func() error {
			defer cancel()
			for {
				err := put(timed, conns[i%len(conns)])
				if timed.Err() != nil {
					return ctx.Err()
				}
				if err != nil {
					return err
				}
				puts.Add(1)
			}
		})
	}
	if err := group.Wait(); err != nil {
		return 0, err
	}
	if puts.Load() == 0 {
		return 0, errors.New("etcd finished no put in its time")
	}
	return float64(puts.Load()) / time.Since(began).Seconds(), nil
}

// put sends an etcdserverpb.PutRequest with a new key and a random value.
func put(ctx context.Context, conn *grpc.ClientConn) error {
	value := make([]byte, etcdValueBytes)
	_, _ = rand.Read(value)
	request := protowire.AppendTag(nil, 1, protowire.BytesType)
	request = protowire.AppendBytes(request, value[:16])
	request = protowire.AppendTag(request, 2, protowire.BytesType)
	request = protowire.AppendBytes(request, value)
	return conn.Invoke(ctx, "/etcdserverpb.KV/Put", &request, new([]byte))
}

func dial(address string) (*grpc.ClientConn, error) {
	return grpc.NewClient("passthrough:///"+address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithNoProxy(), grpc.WithDefaultCallOptions(grpc.ForceCodec(rawCodec{})))
}

// rawCodec passes encoded messages through. Two small messages do not justify a dependency on etcd's client.
type rawCodec struct{}

func (rawCodec) Name() string { return "proto" }

func (rawCodec) Marshal(message any) ([]byte, error) { return *message.(*[]byte), nil }

func (rawCodec) Unmarshal(data []byte, message any) error {
	*message.(*[]byte) = data
	return nil
}
