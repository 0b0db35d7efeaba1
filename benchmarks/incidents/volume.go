package main

import (
	"os"
	"path/filepath"
	"syscall"
)

const (
	ioctlFreeze = 0xC0045877 // FIFREEZE
	ioctlThaw   = 0xC0045878 // FITHAW
)

// A volume is an ext4 file system in a sparse image. Its root is opened after the mount and stays open, so a freeze
// cannot reach the file system around the mount point.
type volume struct {
	root *os.File
}

// newVolume mounts without barriers. Otherwise the members would wait for each other's syncs on the machine's disk.
func newVolume(path string) (volume, error) {
	err := shell(`
		mkdir "$1.volume"
		truncate -s 4G "$1.img"
		mkfs.ext4 -q -m 0 -b 4096 -E lazy_journal_init=1,lazy_itable_init=1 "$1.img"
		mount -o loop,nobarrier,noinit_itable "$1.img" "$1.volume"`, path)
	if err != nil {
		return volume{}, err
	}
	root, err := os.Open(path + ".volume")
	return volume{root}, err
}

// remove frees the image of a volume that no process uses. If it fails, the sandbox does so at its exit.
func (v volume) remove() {
	v.root.Close()
	_ = shell(`umount "$1"; rm "${1%.volume}.img"`, v.root.Name())
}

func (v volume) path(name string) string { return filepath.Join(v.root.Name(), name) }

// control does not run fsfreeze, which could outlive this process and freeze the volume after the sandbox's last thaw.
func (v volume) control(request uintptr) error {
	if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, v.root.Fd(), request, 0); errno != 0 {
		return &os.PathError{Op: "ioctl", Path: v.root.Name(), Err: errno}
	}
	return nil
}

// fill allocates every free block to a filler file.
func (v volume) fill() error {
	filler, err := os.Create(v.path("filler"))
	if err != nil {
		return err
	}
	defer filler.Close()
	for offset, step := int64(0), int64(1<<30); step >= 4096; {
		switch err := syscall.Fallocate(int(filler.Fd()), 0, offset, step); err {
		case nil:
			offset += step
		case syscall.ENOSPC:
			step /= 8
		case syscall.EINTR:
		default:
			return &os.PathError{Op: "fallocate", Path: filler.Name(), Err: err}
		}
	}
	return nil
}

// free deletes the filler file. Its blocks become available with the next journal commit.
func (v volume) free() error {
	if err := os.Remove(v.path("filler")); err != nil {
		return err
	}
	return v.root.Sync()
}
